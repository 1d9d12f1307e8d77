/** Converts between instants and local times. Uses Intl, which loads no data until a zone is named. */
import { spend } from '../jsonata/budget.ts';
import { remembering } from '../remembering.ts';
import { type Definition, refused } from './definition.ts';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const TIME = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(:\d\d)?((?<=:\d\d:\d\d)\.\d{1,9})?(Z|[-+][\d:]{2,5})?)?$/;
/** An X12 date followed by a time, or an EDIFACT time in format 203, 204, 205 or 303. */
const COMPACT = /^((?:19|20)\d\d)(\d\d)(\d\d)(?:(\d\d)(\d\d)(?:(\d\d)(\d\d?)?)?(Z|[-+]\d{2,4})?)?$/;
const OFFSET = /^([-+])([01]\d|2[0-3])(?::?([0-5]\d))?$/;
/** Abbreviations are not accepted, because Intl reads BST as Bangladesh. */
const NAME = /^[A-Za-z]{1,20}\/[\w/+-]{1,40}$/;
/** Budget steps charged per call, because Intl takes microseconds. */
const STEPS = 200;

/** Returns a zone's UTC offset at an instant, in milliseconds (whole minutes). */
type Zone = (moment: number) => number;

function offsetOf(text: string): number | undefined {
  if (text === 'Z' || text === 'UTC') return 0;
  const [, sign, hours, minutes = 0] = OFFSET.exec(text) ?? [];
  return sign === undefined ? undefined : (sign === '-' ? -MINUTE : MINUTE) * (Number(hours) * 60 + Number(minutes));
}

/** Cache of zones, of which there are about 600. */
const named = remembering(1_000, (timeZone: string): Zone => {
  const { format } = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  return (moment) => offsetOf(/GMT([-+]\d\d:\d\d)/.exec(format(moment))?.[1] ?? 'Z')!;
});

/** Returns undefined for an unknown zone. */
export function zoneOf(text: string): Zone | undefined {
  const offset = offsetOf(text);
  if (offset !== undefined) return () => offset;
  try {
    return NAME.test(text) ? named(text.toLowerCase()) : undefined;
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

const shown = (text: string): string => JSON.stringify(text.slice(0, 40));
const clockText = (clock: number): string => new Date(clock).toISOString().slice(0, -'.000Z'.length);

/** Writes a converted time. One past the year 9999, a common "never", would get a sign and six digits. */
function converted(name: string, value: string, clock: number): string {
  const text = clockText(clock);
  if (/^\d/.test(text)) return text;
  throw refused(
    'date.invalid',
    `$${name}: ${shown(value)} would fall outside the years 0000 to 9999; pass such a placeholder on without converting it`,
  );
}

function expectZone(name: string, text = ''): Zone {
  spend(STEPS);
  const zone = zoneOf(text);
  if (zone) return zone;
  throw refused(
    'date.zone',
    `$${name}: unknown time zone ${shown(text)}; use a name or an offset, such as Europe/Berlin, +01:00 or UTC`,
  );
}

/** Adds the punctuation that an EDI time lacks. Other text is returned unchanged. */
function punctuated(text: string): string {
  const [, year, month, day, hour = '00', minute = '00', second = '00', fraction, own = ''] = COMPACT.exec(text) ?? [];
  return year ? `${year}-${month}-${day}T${hour}:${minute}:${second}${fraction ? `.${fraction}` : ''}${own}` : text;
}

/** Parses a time. `clock` is the wall-clock time, truncated to seconds, as if it were UTC. */
function expectTime(name: string, text: string): { clock: number; fraction: string; offset: number | undefined } {
  const [, day, time = '00:00', seconds = ':00', fraction = '', own = ''] = TIME.exec(punctuated(text)) ?? [];
  const written = `${day}T${time}${seconds}`;
  const clock = Date.parse(`${written}Z`);
  const offset = offsetOf(own);
  // Date.parse rolls February 30 over into March.
  if (Number.isNaN(clock) || clockText(clock) !== written || (own !== '' && offset === undefined))
    throw refused(
      'date.invalid',
      `$${name}: ${shown(text)} is not a valid time of the form 2026-11-24T08:30:00 or 202611240830`,
    );
  return { clock, fraction, offset };
}

/** A local time that is skipped or repeated gets the offset from before the transition (as in RFC 5545). */
function offsetAt(clock: number, zone: Zone): number {
  const before = zone(clock - DAY);
  if (zone(clock - before) === before) return before;
  const after = zone(clock + DAY);
  return zone(clock - after) === after ? after : before;
}

export const ZONES: Record<string, Definition> = {
  toZone: {
    parameters: ['moment', 'zone'],
    run: (value?: string, where?: string) => {
      if (value === undefined) return undefined;
      const zone = expectZone('toZone', where);
      const { clock, fraction, offset } = expectTime('toZone', value);
      if (offset === undefined)
        throw refused(
          'date.invalid',
          `$toZone: ${shown(value)} has no Z or UTC offset; convert a local time with $fromZone first`,
        );
      const ahead = zone(clock - offset);
      return `${converted('toZone', value, clock - offset + ahead)}${fraction}${ahead < 0 ? '-' : '+'}${clockText(Math.abs(ahead)).slice(11, 16)}`;
    },
    signature: '<ss:s>',
  },
  fromZone: {
    parameters: ['local', 'zone'],
    run: (value?: string, where?: string) => {
      if (value === undefined) return undefined;
      const zone = expectZone('fromZone', where);
      const { clock, fraction, offset } = expectTime('fromZone', value);
      return `${converted('fromZone', value, clock - (offset ?? offsetAt(clock, zone)))}${fraction}Z`;
    },
    signature: '<ss:s>',
  },
};
