/** Names and validates the elements of the envelope segments ISA, GS and TA1. */
import { recordsOf } from '../edi/shapes.ts';
import { characterCount, trimmed } from '../text.ts';
import { checkValue, isDate, isTime, keyOf } from './element.ts';
import type { Reporter } from './problem.ts';
import type { Header, Segment } from './scan.ts';
import { schemaFor } from './schema/index.ts';

const keys = (id: string, count: number): string[] => Array.from({ length: count }, (_, i) => keyOf(id, i + 1));
export const ISA_KEYS = keys('ISA', 16);
export const GS_KEYS = keys('GS', 16);
export const TA1_KEYS = keys('TA1', 16);
/** Fast paths for the usual element counts. */
const isaOf = recordsOf(ISA_KEYS);
const gsOf = recordsOf(keys('GS', 8));

/** Elements by name, trimmed: `GS01` … */
export function named(keys: string[], elements: string[]): Record<string, string> {
  const all = elements.map(trimmed);
  if (keys === ISA_KEYS && elements.length === 16) return isaOf(all);
  if (keys === GS_KEYS && elements.length === 8) return gsOf(all);
  const values: Record<string, string> = {};
  for (let i = 0; i < elements.length && i < keys.length; i++) values[keys[i]!] = all[i]!;
  return values;
}

/**
 * Determines the version for reading a group's transactions. Some senders write `4010`. Without GS08, ISA12 is used,
 * but at least 004010, because many senders never update it.
 */
export function versionOf({ GS08 = '' }: Record<string, string>, isa12: string): string {
  if (/^[3-9]\d{3}(?!\d)/.test(GS08)) return `00${GS08}`;
  return GS08 || (isa12 > '00401' ? isa12 : '004010');
}

const WIDTHS = [2, 10, 2, 10, 2, 15, 2, 15, 6, 4, 1, 5, 9, 1, 1, 1];

/**
 * Reports wrong widths and an invalid date or time. These are only Warnings: the ISA is read by its separators, and its
 * time is unused.
 */
export function checkInterchangeHeader(
  { elements, isRegular }: Header,
  { ISA09 = '', ISA10 = '' }: Record<string, string>,
  at: number,
  number: number,
  reporter: Reporter,
): void {
  const say = (code: 'x12.ISAWidth' | 'x12.ISATime', element: number, fault: string): void => {
    const message = `${keyOf('ISA', element)} ${fault}`;
    const segment: Segment = { id: 'ISA', elements, at, number, plain: true };
    reporter.add(code, message, segment, { segmentId: 'ISA', position: 1, element });
  };
  const wrong = isRegular ? -1 : elements.findIndex((element, i) => element.length !== WIDTHS[i]);
  if (wrong >= 0)
    say('x12.ISAWidth', wrong + 1, `has ${characterCount(elements[wrong]!.length)}, not ${WIDTHS[wrong]}`);
  if (!isDate(ISA09)) say('x12.ISATime', 9, `${JSON.stringify(ISA09)} is not a valid date (YYMMDD)`);
  if (!isTime(ISA10)) say('x12.ISATime', 10, `${JSON.stringify(ISA10)} is not a valid time (HHMM)`);
}

/** Reports problems in a GS, except wrong lengths. The group is read regardless. */
export function checkGroupHeader(segment: Segment, version: string, reporter: Reporter): void {
  const say = (message: string, element: number): void =>
    reporter.add('x12.GS', message, segment, { segmentId: 'GS', position: 0, element });
  for (const definition of schemaFor(version).segment('GS')!.elements) {
    const { key, name, position } = definition;
    const raw = trimmed(segment.elements[position - 1] ?? '');
    const finding = raw === '' ? undefined : checkValue(definition, raw);
    if (raw === '') say(`${key} ${name} is missing`, position);
    else if (finding && !/(?:TooLong|TooShort|DateForm)$/.test(finding.code)) say(finding.message, position);
    else if (key === 'GS08' && !/^\d{5}/.test(version))
      say(
        `GS08 ${JSON.stringify(raw.slice(0, 20))} is not a valid version: transactions are read as version 004010`,
        position,
      );
  }
}
