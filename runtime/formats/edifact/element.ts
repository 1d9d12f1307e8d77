/**
 * Converts a segment to an object with named elements and nested composites, validating each against its definition.
 */
import { decimalOf, isDay, numeralOf, pair } from '../edi/digits.ts';
import type { Rules } from '../edi/shapes.ts';
import { characterCount, unpadded } from '../text.ts';
import type { ProblemCode } from './problem.ts';
import type { Segment } from './scan.ts';
import type { ElementDef, SegmentDef } from './schema/schema.ts';

export type SegmentValue = Record<string, unknown>;
/** `element` and `component` count from 1; `element` 0 = the segment as a whole. */
export type Report = (code: ProblemCode, message: string, element: number, component?: number) => void;

export const keyOf = (owner: string, position: number): string => owner + String(position).padStart(2, '0');

export function readSegment(definition: SegmentDef, segment: Segment, report: Report): SegmentValue {
  const value: SegmentValue = {};
  walk(definition, segment, report, value);
  return value;
}

/** Reports the same problems as `readSegment` without building the object. */
export const checkSegment = (definition: SegmentDef, segment: Segment, report: Report): void =>
  walk(definition, segment, report, undefined);

function walk(definition: SegmentDef, segment: Segment, report: Report, value: SegmentValue | undefined): void {
  const { elements, repetitions } = segment;
  const known = definition.elements;
  const build = value !== undefined;
  for (let i = 0; i < elements.length; i++) {
    const element = known[i];
    const repeated = repetitions?.get(i);
    if (repeated) {
      // Empty repetitions are kept to preserve the positions of the others.
      const all = repeated.map((parts) => readElement(definition.id, element, i + 1, parts, report, build) ?? '');
      if (value) value[keyOf(definition.id, i + 1)] = all;
      continue;
    }
    const read = readElement(definition.id, element, i + 1, elements[i]!, report, build);
    if (read === undefined) continue;
    if (value) value[element?.key ?? keyOf(definition.id, i + 1)] = read;
    if (element === undefined && known.length > 0)
      report(
        'edifact.TooManyElements',
        `${definition.id} has ${known.length} elements, but the segment contains element ${i + 1}`,
        i + 1,
      );
  }
  for (let i = 0; i < known.length; i++) {
    const element = known[i]!;
    const parts = elements[i] ?? NO_PARTS;
    if (element.required && !stands(parts) && !repetitions?.has(i))
      reportMissing(element, parts[0]!, report, element.position);
  }
}

const NO_PARTS = [''];
const stands = (parts: string[]): boolean => unpadded(parts[0]!) !== '' || parts.some((part) => unpadded(part) !== '');

/** A text of only spaces is not an Error, because blank comment lines are sent that way. */
function reportMissing(
  { key, name, isText, components }: ElementDef,
  raw: string,
  report: Report,
  position: number,
  component?: number,
): void {
  if (raw !== '' && (isText || components[0]?.isText))
    report('edifact.ElementTooShort', `${key} ${name} is mandatory but contains only spaces`, position, component);
  else report('edifact.ElementMissing', `${key} ${name} is mandatory`, position, component);
}

const NOTHING: SegmentValue = Object.freeze({});

/** Returns undefined for an empty element. Without `build`, composites are only validated. */
function readElement(
  id: string,
  element: ElementDef | undefined,
  position: number,
  parts: string[],
  report: Report,
  build: boolean,
): string | SegmentValue | undefined {
  if (element?.type === 'composite') return readComposite(element, parts, report, build);
  if (parts.length === 1) {
    const raw = parts[0]!;
    if (unpadded(raw) === '') return undefined;
    return element ? checked(element, raw, position, undefined, report) : unpadded(raw);
  }
  // Components in a simple or unknown element: keep them all.
  const key = element?.key ?? keyOf(id, position);
  const value: SegmentValue = {};
  let some = false;
  for (let i = 0; i < parts.length; i++) {
    const part = unpadded(parts[i]!);
    if (part === '') continue;
    value[keyOf(key, i + 1)] = part;
    some = true;
  }
  if (!some) return undefined;
  if (element)
    report(
      'edifact.TooManyComponents',
      `${key} ${element.name} is not a composite, but has ${parts.length} components`,
      position,
    );
  return value;
}

function readComposite(element: ElementDef, parts: string[], report: Report, build: boolean): SegmentValue | undefined {
  const value: SegmentValue = build ? {} : NOTHING;
  const { components, position } = element;
  let some = false;
  for (let i = 0; i < parts.length; i++) {
    const raw = parts[i]!;
    if (unpadded(raw) === '') continue;
    some = true;
    const component = components[i];
    if (component === undefined) {
      if (build) value[keyOf(element.key, i + 1)] = unpadded(raw);
      const message = `${element.key} ${element.name} has ${components.length} components, but contains component ${i + 1}`;
      report('edifact.TooManyComponents', message, position, i + 1);
    } else {
      const read = checked(component, raw, position, i + 1, report);
      if (build) value[component.key] = read;
    }
  }
  if (!some) return undefined;
  for (let i = 0; i < components.length; i++) {
    const component = components[i]!;
    const raw = parts[i] ?? '';
    if (component.required && unpadded(raw) === '') reportMissing(component, raw, report, position, component.position);
  }
  if (element.reference !== 'C507' || isDate(parts)) return value;
  const raw = unpadded(parts[1]!);
  const said = unpadded(parts[2] ?? '');
  const format = WHOLE_DATES.find((each) => isDate(['', raw, each]));
  if (build && /^0+$/.test(raw)) {
    report('edifact.NoDate', `${element.key} is ${raw}: it is treated as an empty date`, position, 2);
    delete value[components[1]!.key];
  } else if (build && format !== undefined && WHOLE_DATES.includes(said)) {
    report('edifact.DateForm', `${element.key} is a date of the format ${format}, not ${said}`, position, 3);
    value[components[2]!.key] = format;
  } else if (build && said === '102' && isDate(['', raw, '101'])) {
    report('edifact.DateForm', `${element.key} is written ${raw}: it is read as 20${raw}`, position, 2);
    value[components[1]!.key] = `20${raw}`;
  } else
    report(
      'edifact.InvalidDate',
      `${element.key} is not a valid date${said && ` in format ${said}`}: ${shown(raw)}`,
      position,
      2,
    );
  return value;
}

const shown = (value: string): string => JSON.stringify(value.slice(0, 40));

/** Date formats (2379) that start with CCYYMMDD. Declaring one and writing another still gives the same day. */
const WHOLE_DATES = ['102', '203', '204'];

/** Validates a value and returns it as mappings see it: unpadded, and numbers with a decimal point between digits. */
function checked(
  element: ElementDef,
  raw: string,
  position: number,
  component: number | undefined,
  report: Report,
): string {
  let value = unpadded(raw);
  let { length } = value;
  if (element.type === 'n' || element.type === 'x') {
    const numeral = element.type === 'n' ? numeralOf(value) : value;
    const digits = numberLength(numeral);
    if (digits > 0 && numeral !== value) {
      const message = `${element.key} ${element.name} is written ${JSON.stringify(value)}: it is read as ${numeral}`;
      report('edifact.NumberForm', message, position, component);
      value = numeral;
      length = numeral.length;
    }
    if (digits > 0) {
      if (digits < length) value = decimalOf(value.replace(',', '.'));
      length = digits;
    } else if (element.type === 'n') {
      report(
        'edifact.InvalidNumber',
        `${element.key} ${element.name} is not a number: ${shown(value)}`,
        position,
        component,
      );
      return value;
    }
  } else if (element.type === 'a' && /\d/.test(raw))
    report('edifact.InvalidCharacter', `${element.key} ${element.name} contains digits`, position, component);
  if (length > element.max)
    report(
      'edifact.ElementTooLong',
      `${element.key} ${element.name} has ${length} characters, at most ${element.max} are allowed`,
      position,
      component,
    );
  // Padding counts toward a text's minimum length.
  else if (length < element.min && !(element.isText && raw.length >= element.min))
    report(
      'edifact.ElementTooShort',
      `${element.key} ${element.name} has ${characterCount(length)}, at least ${element.min} are needed`,
      position,
      component,
    );
  return value;
}

let isSound = true;
const refuse: Report = () => {
  isSound = false;
};
export const rules: Rules<ElementDef> = {
  valueOf(element, raw) {
    isSound = true;
    const value = checked(element, raw, 0, undefined, refuse);
    return isSound ? value : undefined;
  },
  checkOf: ({ reference }) => (reference === 'C507' ? isDate : undefined),
};

/** Counts the digits of a number; 0 if it is not one. The sign and decimal mark (point or comma) do not count. */
export function numberLength(raw: string): number {
  let count = 0;
  let marks = 0;
  for (let i = raw.charCodeAt(0) === 45 ? 1 : 0; i < raw.length; i++) {
    const code = raw.charCodeAt(i);
    if (code >= 48 && code <= 57) count++;
    else if ((code !== 46 && code !== 44) || ++marks > 1) return 0;
  }
  return count;
}

/** A date or time format (2379): its length and the offsets of month, day and hour. */
interface DateFormat {
  code: string;
  length: number;
  month: number;
  day?: number;
  hour?: number;
}
/** The formats that can be validated, the most common first. A Map would have to hash each code that it is given. */
const FORMATS: DateFormat[] = [
  { code: '102', length: 8, month: 4, day: 6 },
  { code: '203', length: 12, month: 4, day: 6, hour: 8 },
  { code: '201', length: 10, month: 2, day: 4, hour: 6 },
  { code: '204', length: 14, month: 4, day: 6, hour: 8 },
  { code: '101', length: 6, month: 2, day: 4 },
  { code: '610', length: 6, month: 4 },
];

/** Whether the components of a C507 hold a valid date. */
export function isDate(parts: string[]): boolean {
  const raw = unpadded(parts[1] ?? '');
  const said = unpadded(parts[2] ?? '');
  const format = FORMATS.find(({ code }) => code === said);
  // A zero may be a number of hours, so only six or more zeros without a format are invalid.
  return raw === '' || (format === undefined ? said !== '' || !/^0{6,}$/.test(raw) : isIn(format, raw));
}

function isIn({ length, month, day, hour }: DateFormat, raw: string): boolean {
  if (raw.length !== length) return false;
  const century = month === 4 ? pair(raw, 0) : undefined;
  if (
    century === 100 ||
    !isDay(century, pair(raw, month - 2), pair(raw, month), day === undefined ? 1 : pair(raw, day))
  )
    return false;
  return (
    hour === undefined ||
    (pair(raw, hour) < 24 && pair(raw, hour + 2) < 60 && (length < 14 || pair(raw, 12) < 100)) ||
    // 24:00 is the end of a day.
    /^240+$/.test(raw.slice(hour))
  );
}
