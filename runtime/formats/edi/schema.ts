/**
 * Definitions of segments and of the loops (EDIFACT: segment groups) that contain them. Each format extends these
 * types.
 */
/** Constraints on a segment's elements, or a composite's components, as a group. */
export interface Whole {
  /** Bit mask of the mandatory parts. */
  needed: number;
  conditions: Condition[];
  /** Cache: the last presence mask that was found valid, or -1. */
  whole: number;
}
export interface ElementDef extends Whole {
  /** Property name in the segment's object: `BEG03`, or `AK40101` for a component. */
  key: string;
  /** 1-based. */
  position: number;
  /** Data element number: `324`, `C040`. */
  reference: string;
  name: string;
  type: string;
  min: number;
  max: number;
  /** Only the length is validated. */
  isText: boolean;
  required: boolean;
  components: ElementDef[];
  /** X12: maximum number of repetitions. */
  repeat: number;
  /** X12, type N: number of implied decimals. */
  decimals: number;
}
/**
 * X12.6 relational condition: which elements or components may, must or must not occur together. The EDIFACT tables
 * have none.
 */
export interface Condition {
  kind: 'P' | 'R' | 'E' | 'C' | 'L';
  positions: number[];
  /**
   * The first position for C and L, otherwise the lowest. A segment with fewer elements needs no check (except for R).
   */
  lowest: number;
  text: string;
  /** Bit mask of all positions; `first` is the bit of the first one. */
  all: number;
  first: number;
}
export interface SegmentDef<E extends ElementDef = ElementDef> extends Whole {
  id: string;
  /** The character codes of `id`. */
  idCodes: number[];
  name: string;
  /** Empty for a segment known only by name, which is read without checks. */
  elements: E[];
  byKey: Map<string, E>;
  /** The mandatory elements. */
  required: E[];
  /** The seed shape: this segment with no elements. */
  shape: number;
}
/**
 * A place for a segment or nested loop within a loop. Also represents the start of a transaction, which precedes all
 * places.
 */
export interface Use<S extends SegmentDef = SegmentDef> {
  /** Segment ID; for a loop, the ID of its first segment. */
  id: string;
  /** Property name in the value: `REF`, `N1Loop`, `SG1`. */
  key: string;
  /** 0-based position in the loop. */
  ordinal: number;
  /** Maximum occurrences; 10⁹ means unbounded. */
  max: number;
  required: boolean;
  segment: S;
  loop: Loop<S> | undefined;
  /** The containing loop. */
  within: Loop<S>;
  /** X12: the segment's first element is the number of these loops, at any depth. */
  counts: string | undefined;
  /** X12: ID of a neighboring segment, each occurrence of which can be followed by one of these. */
  follows: string | undefined;
  /** Cache of where each following segment goes, filled on demand. */
  steps: Step<S>[];
  /** Sets this place's property on the loop's value. */
  set(value: Record<string, unknown>, item: unknown): void;
}
/** A transition: close `up` loops, then go to `use`. `again` means that it is the place last used there. */
export interface Step<S extends SegmentDef> {
  /** Segment ID as a number. */
  code: number;
  up: number;
  use: Use<S>;
  again: boolean;
}
export interface Loop<S extends SegmentDef = SegmentDef> {
  /** ID of the first segment, such as `N1`; '' for the transaction itself. */
  id: string;
  /** `N1Loop`, `SG1`; '' for the transaction itself. */
  key: string;
  uses: Use<S>[];
  byKey: Map<string, Use<S>>;
  /** Places by segment id, in order. */
  byId: Map<string, Use<S>[]>;
  required: Use<S>[];
  /** The required places, except the first segment, which is present whenever the loop is. */
  needed: Use<S>[];
  /** The loop's place in its parent; undefined for the transaction itself. */
  at: Use<S> | undefined;
  /** Whether this is a line item or an 856 level, which the transaction counts in its summary. */
  isCounted: boolean;
}

/** Converts 1-based positions to a bit mask. No segment has more than 31 elements. */
export const bitsOf = (positions: readonly number[]): number =>
  positions.reduce((bits, position) => bits | (1 << (position - 1)), 0);

/**
 * Interns a string as a V8 property name, so that comparing it with keys is a pointer comparison. The object has no
 * prototype, so that it does not affect V8's hidden classes for objects with this property.
 */
export function nameOf(text: string): string {
  const names: Record<string, boolean> = Object.create(null);
  names[text] = true;
  return Object.keys(names)[0]!;
}

/** Reading an array is faster than `charCodeAt`, which must first find out how its string is stored. */
export const codesIn = (text: string): number[] => text.split('').map((char) => char.charCodeAt(0));

/** Unbounded number of occurrences. */
export const ANY = 1e9;

const BLANK: ElementDef = {
  key: '',
  position: 0,
  reference: '',
  name: '',
  type: '',
  min: 1,
  max: 0,
  isText: false,
  required: false,
  repeat: 1,
  decimals: 0,
  components: [],
  needed: 0,
  conditions: [],
  whole: -1,
};
/**
 * Factories for elements, segments and places. Creating them only here gives all formats the same hidden class, which
 * is faster to read.
 */
export function elementOf<E extends ElementDef>(known: Partial<E>): E {
  const required = known.components?.filter((component) => component.required) ?? [];
  return { ...BLANK, ...known, needed: bitsOf(required.map(({ position }) => position)) } as E;
}

export function segmentOf<E extends ElementDef>(
  id: string,
  name: string,
  elements: E[],
  conditions: Condition[],
  shape: number,
): SegmentDef<E> {
  const byKey = new Map(elements.map((element) => [element.key, element]));
  const required = elements.filter((element) => element.required);
  const needed = bitsOf(required.map(({ position }) => position));
  return { id, idCodes: codesIn(id), name, elements, byKey, required, needed, conditions, whole: -1, shape };
}

export const useOf = <S extends SegmentDef>(segment: S, ordinal: number, max: number, required: boolean): Use<S> => ({
  id: segment.id,
  key: segment.id,
  ordinal,
  max,
  required,
  segment,
  loop: undefined,
  within: undefined as never,
  counts: undefined,
  follows: undefined,
  steps: [],
  set: undefined as never,
});

/** Builds a loop from its places. `id` is its first segment's ID and `key` its name; both are '' for a transaction. */
export function loopOf<S extends SegmentDef>(id: string, key: string, uses: Use<S>[]): Loop<S> {
  for (const use of uses) {
    use.id = nameOf(use.id);
    use.key = nameOf(use.key);
  }
  const required = uses.filter((use) => use.required);
  const loop: Loop<S> = {
    id,
    key,
    uses,
    byKey: new Map(uses.map((use) => [use.key, use])),
    byId: Map.groupBy(uses, (use) => use.id),
    required,
    needed: required.filter(({ ordinal }) => ordinal > 0 || id === ''),
    at: undefined,
    isCounted: id === 'HL' || LINES.has(id),
  };
  for (const use of uses) {
    use.within = loop;
    // A separate function per place lets V8 specialize it for the objects seen there.
    use.set = new Function('value', 'item', `value.${use.key} = item`) as Use['set'];
    if (use.loop) use.loop.at = use;
  }
  return loop;
}

/** Segments that start a line item. */
export const LINES = new Set(['G17', 'G68', 'IT1', 'LIN', 'PO1', 'POC', 'RCD', 'W01', 'W04', 'W07', 'W12']);

/**
 * The essential content of a document. These segments are read even if the first segment of their enclosing loop (LX,
 * CPS, CNI) is missing.
 */
export const ESSENTIAL = new Set([...LINES, 'AT7', 'STS']);

/** Returns the pseudo-place that precedes the first place of a transaction. */
export function startOf<S extends SegmentDef>(root: Loop<S>): Use<S> {
  const start = useOf(root.uses[0]!.segment, -1, 0, false);
  start.within = root;
  return start;
}
