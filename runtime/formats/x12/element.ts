/**
 * Converts a segment to an object with named elements, splitting composites and repetitions and validating each against
 * its definition.
 */
import { decimalOf, isDay, numeralOf, pair } from '../edi/digits.ts';
import type { Condition } from '../edi/schema.ts';
import type { Rules } from '../edi/shapes.ts';
import { characterCount, tidied, unpadded } from '../text.ts';
import type { ProblemCode } from './problem.ts';
import type { Delimiters, Segment } from './scan.ts';
import type { ElementDef, SegmentDef } from './schema/schema.ts';

export type SegmentValue = Record<string, unknown>;
/** `element` and `component` count from 1; 0 = the segment as a whole. */
export type Report = (
  code: ProblemCode,
  message: string,
  at: { element: number; component?: number; reference?: string; value?: string },
) => void;

export const keyOf = (id: string, position: number): string => id + String(position).padStart(2, '0');

export function readSegment(
  definition: SegmentDef,
  segment: Segment,
  delimiters: Delimiters,
  report: Report,
): SegmentValue {
  const value: SegmentValue = {};
  const { elements, plain } = segment;
  const known = definition.elements;
  for (let i = 0; i < elements.length; i++) {
    const raw = elements[i]!;
    if (unpadded(raw) === '') continue;
    const element = known[i];
    if (element === undefined) {
      value[keyOf(definition.id, i + 1)] = definition.id === 'BIN' ? raw : unpadded(raw);
      if (known.length > 0)
        report(
          'x12.TooManyElements',
          `${definition.id} has ${known.length} elements, but the segment contains element ${i + 1}`,
          {
            element: i + 1,
            value: raw,
          },
        );
    } else if (element.type === 'DT' && !element.required && /^0+ *$/.test(raw)) {
      const message = `${element.key} ${element.name} is ${unpadded(raw)}: it is treated as an empty date`;
      report('x12.NoDate', message, { element: element.position, reference: element.reference, value: raw });
    } else if (plain && element.type !== 'composite' && element.repeat === 1) {
      value[element.key] = plainOf(element, raw);
      checkSimple(element, raw, report);
    } else value[element.key] = readRepeated(element, raw, delimiters, report);
  }
  checkWhole(definition, segment, report);
  return value;
}

/** Reports the same problems as `readSegment` without returning the object. */
export function checkSegment(definition: SegmentDef, segment: Segment, delimiters: Delimiters, report: Report): void {
  const { elements, plain } = segment;
  const known = definition.elements;
  if (!plain || elements.length > known.length) {
    readSegment(definition, segment, delimiters, report);
    return;
  }
  for (let i = 0; i < elements.length; i++) {
    const raw = elements[i]!;
    if (unpadded(raw) === '') continue;
    const element = known[i]!;
    if (element.type === 'composite') readElement(element, raw, delimiters, report);
    else checkSimple(element, raw, report);
  }
  checkWhole(definition, segment, report);
}

/** Normalizes a value to the form that mappings see. */
function plainOf(element: ElementDef, raw: string): string {
  const { type } = element;
  const text = unpadded(raw);
  if (type === 'DT') return withCentury(element, text);
  return type === 'R' ? decimalOf(numeralOf(text)) : type === 'N' ? numeralOf(text) : text;
}

/** Expands a two-digit year (as used before 004010) to 20xx if the version requires a century. */
const withCentury = ({ min }: ElementDef, text: string): string =>
  text.length === 6 && min === 8 && isDate(text) ? `20${text}` : text;

/** Checks the segment as a whole: mandatory elements, conditions and control characters. */
function checkWhole(definition: SegmentDef, { elements, plain }: Segment, report: Report): void {
  for (const element of definition.required) {
    const raw = elements[element.position - 1] ?? '';
    if (unpadded(raw) === '') reportMissing(element, raw, report, { element: element.position });
  }
  checkConditions(definition.id, definition.conditions, definition.elements, elements, report, 0);
  if (!plain) checkControl(definition, elements, report);
}

/** A text of only spaces is not an Error, because blank comment lines are sent that way. */
function reportMissing(
  element: ElementDef,
  raw: string,
  report: Report,
  at: { element: number; component?: number },
): void {
  const { key, name, reference, isText } = element;
  if (raw !== '' && isText)
    report('x12.ElementTooShort', `${key} ${name} is mandatory but contains only spaces`, { ...at, reference });
  else report('x12.ElementMissing', `${key} ${name} is mandatory`, { ...at, reference });
}

function checkSimple(element: ElementDef, raw: string, report: Report): void {
  const finding = checkValue(element, raw);
  if (finding)
    report(finding.code, finding.message, { element: element.position, reference: element.reference, value: raw });
}

function checkControl(definition: SegmentDef, elements: string[], report: Report): void {
  for (const [i, raw] of elements.entries()) {
    if (!hasControl(raw)) continue;
    report('x12.InvalidCharacter', `${keyOf(definition.id, i + 1)} contains a control character`, { element: i + 1 });
  }
}

function hasControl(text: string): boolean {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) < 32) return true;
  return false;
}

function readRepeated(element: ElementDef, raw: string, delimiters: Delimiters, report: Report): unknown {
  if (delimiters.repetition === '' || (element.repeat === 1 && !raw.includes(delimiters.repetition)))
    return readElement(element, raw, delimiters, report);
  const parts = raw.split(delimiters.repetition);
  if (parts.length > element.repeat) {
    const message = `${element.key} ${element.name} may occur at most ${element.repeat === 1 ? 'once' : `${element.repeat} times`}, not ${parts.length} times`;
    report('x12.TooManyRepetitions', message, { element: element.position, reference: element.reference });
  }
  return parts.map((part) => readElement(element, part, delimiters, report));
}

function readElement(element: ElementDef, raw: string, delimiters: Delimiters, report: Report): unknown {
  if (element.type === 'composite') return readComposite(element, raw, delimiters, report);
  checkSimple(element, raw, report);
  if (raw.includes(delimiters.component)) {
    report(
      'x12.ComponentInSimpleElement',
      `${element.key} ${element.name} contains the component separator ${delimiters.component}`,
      { element: element.position },
    );
  }
  return plainOf(element, raw);
}

function readComposite(element: ElementDef, raw: string, delimiters: Delimiters, report: Report): SegmentValue {
  const value: SegmentValue = {};
  const parts = raw.split(delimiters.component);
  for (let i = 0; i < parts.length; i++) {
    const part = parts[i]!;
    if (unpadded(part) === '') continue;
    const component = element.components[i];
    if (component === undefined) {
      const message = `${element.key} ${element.name} has ${element.components.length} components, but contains component ${i + 1}`;
      report('x12.TooManyComponents', message, { element: element.position, component: i + 1, value: part });
    }
    value[component?.key ?? keyOf(element.key, i + 1)] = component ? plainOf(component, part) : unpadded(part);
    if (component === undefined) continue;
    const finding = checkValue(component, part);
    if (finding)
      report(finding.code, finding.message, {
        element: element.position,
        component: i + 1,
        reference: component.reference,
        value: part,
      });
  }
  for (const component of element.components) {
    const part = parts[component.position - 1] ?? '';
    if (component.required && unpadded(part) === '')
      reportMissing(component, part, report, { element: element.position, component: component.position });
  }
  checkConditions(element.key, element.conditions, element.components, parts, report, element.position);
  return value;
}

/**
 * Formats a value as the standard requires: a leading sign, and no 0 before the decimal point unless the minimum length
 * needs it.
 */
export function wireOf(element: ElementDef, raw: string): string {
  const { type, min } = element;
  if (type === 'DT') return withCentury(element, unpadded(raw));
  const text = type === 'R' || type === 'N' ? numeralOf(tidied(raw, min)) : tidied(raw, min);
  return type === 'R' && /^-?0\.\d/.test(text) && numberLength(text, true) > min ? text.replace('0', '') : text;
}

export const rules: Rules<ElementDef> = {
  valueOf: (element, raw) =>
    checkValue(element, raw) !== undefined ? undefined : element.type === 'R' ? decimalOf(raw) : raw,
};
const ZERO = 48;
/** Rules for the fast write path. They also refuse numbers that `wireOf` would change, which start with 0 or a sign. */
export const writingRules: Rules<ElementDef> = {
  valueOf: (element, text) =>
    element.type === 'R' && text.charCodeAt(0) <= ZERO && wireOf(element, text) !== text
      ? undefined
      : rules.valueOf(element, text),
};

interface Finding {
  code: ProblemCode;
  message: string;
}
const EXPONENT = /^-?(?:\d+\.?\d*|\.\d+)E-?\d+$/;

/** Validates a value's type, then its length (not counting sign and decimal point). Returns the first problem. */
export function checkValue(element: ElementDef, raw: string): Finding | undefined {
  const text = unpadded(raw);
  let { length } = text;
  switch (element.type) {
    case 'N':
      length = numberLength(text, false);
      if (length === 0) return noNumber(element, text, `is not a whole number${decimalsHint(element)}`);
      break;
    case 'R':
      length = numberLength(text, true) || (EXPONENT.test(text) ? digits(text) : 0);
      if (length === 0) return noNumber(element, text, 'is not a decimal number');
      break;
    case 'DT':
      if (!isDate(text))
        return found(
          'x12.InvalidDate',
          element,
          `is not a valid date (${element.max === 6 ? 'YYMMDD' : 'CCYYMMDD'})`,
          text,
        );
      if (withCentury(element, text) !== text)
        return found('x12.DateForm', element, `is written ${text}: it is read as ${withCentury(element, text)}`);
      break;
    case 'TM':
      if (!isTime(text))
        return found('x12.InvalidTime', element, 'is not a valid time (HHMM, HHMMSS or with decimals)', text);
      break;
  }
  // Padding counts toward a text's minimum length.
  if (length < element.min && !(element.isText && raw.length >= element.min))
    return found('x12.ElementTooShort', element, `has ${characterCount(length)}, at least ${element.min} are needed`);
  if (length > element.max)
    return found('x12.ElementTooLong', element, `has ${length} characters, at most ${element.max} are allowed`);
  return undefined;
}

const found = (code: ProblemCode, element: ElementDef, what: string, value?: string): Finding => ({
  code,
  message: `${element.key} ${element.name} ${what}${value === undefined ? '' : `: ${JSON.stringify(value.slice(0, 40))}`}`,
});

function noNumber(element: ElementDef, text: string, what: string): Finding {
  const numeral = numeralOf(text);
  return numeral !== text && numberLength(numeral, element.type === 'R') > 0
    ? found('x12.NumberForm', element, `is written ${JSON.stringify(text)}: it is read as ${numeral}`)
    : found('x12.InvalidNumber', element, what, text);
}

const decimalsHint = (element: ElementDef): string =>
  element.decimals > 0 ? ` (the last ${element.decimals} digits are decimals: 12.50 is 1250)` : '';

/** Counts the digits of a number; 0 if it is not one. */
function numberLength(raw: string, point: boolean): number {
  let count = 0;
  let points = 0;
  for (let i = raw.charCodeAt(0) === 45 ? 1 : 0; i < raw.length; i++) {
    const code = raw.charCodeAt(i);
    if (code >= 48 && code <= 57) count++;
    else if (code !== 46 || !point || ++points > 1) return 0;
  }
  return count;
}

function digits(raw: string): number {
  let count = 0;
  for (let i = 0; i < raw.length; i++) {
    const code = raw.charCodeAt(i);
    if (code >= 48 && code <= 57) count++;
  }
  return count;
}

export function isDate(raw: string): boolean {
  const { length } = raw;
  if (length !== 8 && length !== 6) return false;
  const century = length === 8 ? pair(raw, 0) : undefined;
  return century !== 100 && isDay(century, pair(raw, length - 6), pair(raw, length - 4), pair(raw, length - 2));
}

/** Accepts HHMM and HHMMSS, the latter with up to two decimals. 2400 is the end of a day. */
export function isTime(raw: string): boolean {
  const { length } = raw;
  if (length < 4 || length > 8 || length === 5) return false;
  if ((pair(raw, 0) > 23 && !/^240+$/.test(raw)) || pair(raw, 2) > 59) return false;
  return length === 4 || (pair(raw, 4) < 60 && (length === 6 || numberLength(raw, false) === length));
}

/** `element` is the composite's position when checking components, or 0 when checking a segment's elements. */
function checkConditions(
  owner: string,
  conditions: Condition[],
  elements: ElementDef[],
  parts: string[],
  report: Report,
  element: number,
): void {
  const given = parts.length;
  for (const condition of conditions) {
    // A condition on elements beyond the end of the segment holds trivially, unless it requires one (R).
    if (condition.lowest > given && condition.kind !== 'R') continue;
    checkCondition(owner, condition, elements, parts, report, element);
  }
}

function checkCondition(
  owner: string,
  condition: Condition,
  elements: ElementDef[],
  parts: string[],
  report: Report,
  element: number,
): void {
  const { kind, positions, text } = condition;
  const present = (position: number): boolean => unpadded(parts[position - 1] ?? '') !== '';
  const first = positions[0]!;
  const conditional = kind === 'C' || kind === 'L';
  if (conditional && !present(first)) return;
  let count = 0;
  let absent = 0;
  for (let i = conditional ? 1 : 0; i < positions.length; i++) {
    if (present(positions[i]!)) count++;
    else absent ||= positions[i]!;
  }
  const broken =
    kind === 'E' ? count > 1 : kind === 'P' ? count > 0 && absent > 0 : kind === 'C' ? absent > 0 : count === 0;
  if (!broken) return;
  const rest = conditional ? positions.slice(1) : positions;
  const names = (joint: string): string => rest.map((position) => keyOf(owner, position)).join(joint);
  const culprit = elements[(kind === 'E' ? rest.findLast(present)! : absent) - 1]!;
  const message =
    kind === 'E'
      ? `only one of ${names(', ')} may be present (${text})`
      : kind === 'P'
        ? `${names(' and ')} must be either all present or all absent (${text})`
        : kind === 'C'
          ? `${keyOf(owner, first)} needs ${names(' and ')} (${text})`
          : `one of ${names(', ')} is needed (${text})`;
  report(kind === 'E' ? 'x12.ElementsExclusive' : 'x12.ConditionalElementMissing', message, {
    element: element || culprit.position,
    ...(element ? { component: culprit.position } : {}),
    reference: culprit.reference,
  });
}
