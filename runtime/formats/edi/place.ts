/** Finds the place of a segment among the open loops. */
import type { Value } from '../values.ts';
import { LINES, type Loop, type SegmentDef, type Step, type Use } from './schema.ts';

/** An open loop, or the transaction itself. */
export interface Frame<S extends SegmentDef> {
  table: Loop<S>;
  value: Value;
  /** Ordinal of the place most recently used in this loop. */
  ordinal: number;
  /** The value at that place, if it is a list. */
  list: unknown[] | undefined;
}
/**
 * Free: the place is ahead and has room. Full: the segment already occurs the maximum number of times. Late: the place
 * has room, but later places have already been used. `depth` counts from the outermost loop.
 */
interface Found<S extends SegmentDef> {
  how: 'Free' | 'Full' | 'Late';
  depth: number;
  use: Use<S>;
}

/**
 * Searches from the innermost loop outward; undefined if no loop has a place for the segment. A late or surplus segment
 * stays in its loop rather than skip mandatory segments to reach a free place further out, as a line amount would skip
 * the UNS. A line item is never closed to give a segment a late place outside it.
 */
export function placeOf<S extends SegmentDef>(open: readonly Frame<S>[], id: string): Found<S> | undefined {
  let full: Found<S> | undefined;
  let late: Found<S> | undefined;
  /** The segment has a place in an inner loop, though not a free one. */
  let isAtHome = false;
  for (let depth = open.length - 1; depth >= 0; depth--) {
    const { table, value, ordinal } = open[depth]!;
    for (const use of table.byId.get(id) ?? NONE) {
      const isTaken = isFull(value[use.key], use);
      if (use.ordinal < ordinal) {
        if (!isTaken && !endsLine(open, depth)) late ??= { how: 'Late', depth, use };
        isAtHome ||= !needs(table, use.ordinal, ordinal);
        continue;
      }
      if (isTaken) full ??= { how: 'Full', depth, use };
      else if (!isAtHome || !needs(table, ordinal, use.ordinal - 1)) return { how: 'Free', depth, use };
      isAtHome = true;
    }
  }
  return full ?? late;
}
const NONE: readonly never[] = [];

/**
 * Finds the loop that would contain a line item or status if the loop's first segment had not been omitted. Prefers a
 * loop in which the segment is mandatory. Never invents another line item or an HL level.
 */
export function outerOf<S extends SegmentDef>(open: readonly Frame<S>[], id: string): Found<S> | undefined {
  for (let depth = open.length - 1; depth >= 0; depth--) {
    const { table, value, ordinal } = open[depth]!;
    const around = table.uses.filter(
      (use) =>
        use.loop?.isCounted === false &&
        use.ordinal >= ordinal &&
        !isFull(value[use.key], use) &&
        use.loop.byId.get(id)?.some(({ loop }) => loop !== undefined),
    );
    const use = around.find(({ loop }) => loop!.needed.some((needed) => needed.id === id)) ?? around[0];
    if (use) return { how: 'Free', depth, use };
  }
  return undefined;
}

/** Whether a segment that comes after its place is in order nonetheless, because it alternates with the last one. */
export function isAlternating<S extends SegmentDef>({ table, value, ordinal }: Frame<S>, use: Use<S>): boolean {
  const last = table.uses[ordinal]!;
  return use.follows === last.id || (last.follows === use.id && value[use.key] !== undefined);
}

/** Whether a mandatory place lies after `from` and up to `to`, as it does between two sections of a message. */
const needs = <S extends SegmentDef>({ needed }: Loop<S>, from: number, to: number): boolean =>
  needed.some(({ ordinal }) => ordinal > from && ordinal <= to);

const endsLine = <S extends SegmentDef>(open: readonly Frame<S>[], depth: number): boolean =>
  open.some(({ table }, i) => i > depth && LINES.has(table.at?.id ?? ''));

function isFull<S extends SegmentDef>(present: unknown, { max }: Use<S>): boolean {
  if (present === undefined) return false;
  return Array.isArray(present) ? present.length >= max : true;
}

/**
 * Cached equivalent of `placeOf` for the segment after `from`, as far as the tables alone determine it. If the step is
 * `again`, the place may be full. `code` is the segment ID as a number.
 */
export function stepFrom<S extends SegmentDef>(from: Use<S>, code: number, next: { id: string }): Step<S> | undefined {
  const { steps } = from;
  for (let i = 0; i < steps.length; i++) if (steps[i]!.code === code) return steps[i];
  const step = code === 0 ? undefined : search(from, code, next.id);
  // IDs are untrusted input, so misses are not cached.
  if (step) steps.push(step);
  return step;
}

function search<S extends SegmentDef>(from: Use<S>, code: number, id: string): Step<S> | undefined {
  const inner = from.loop?.byId.get(id)?.find(({ ordinal }) => ordinal > 0);
  if (inner) return { code, up: 0, use: inner, again: false };
  let up = from.loop ? 1 : 0;
  let isAtHome = false;
  for (let at: Use<S> | undefined = from; at !== undefined; at = at.within.at) {
    const { ordinal, within } = at;
    const uses = within.byId.get(id) ?? NONE;
    const use = uses.find((each) => each.ordinal >= ordinal);
    isAtHome ||= uses.some((each) => each.ordinal < ordinal && !needs(within, each.ordinal, ordinal));
    // The ambiguous case depends on the segments already read, which the tables do not know.
    if (use)
      return isAtHome && needs(within, ordinal, use.ordinal - 1)
        ? undefined
        : { code, up, use, again: use.ordinal === ordinal };
    up++;
  }
  return undefined;
}

export function push(value: Value, key: string, item: unknown): void {
  const list = value[key];
  if (Array.isArray(list)) list.push(item);
  else value[key] = [item];
}
