/** Converts dates between partners' formats and the documents' format. */
import { dateOf, dateText, isDateFormat } from '../../formats/fields.ts';
import { type Definition, refused } from './definition.ts';

/** The date format of X12 and of EDIFACT format 102. */
const USUAL = 'YYYYMMDD';
/**
 * Same syntax as `dateFormat` in CSV terms. The length is limited because an expression may take the format from a
 * document.
 */
const FORMAT = /^(?=.{4,20}$)(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$/;

const formatOf = (name: string, format: string): string => {
  if (FORMAT.test(format) && isDateFormat(format)) return format;
  throw refused(
    'date.format',
    `$${name}: ${JSON.stringify(format.slice(0, 40))} is not a valid date format; combine YYYY or YY, MM or MMM, and DD, as in DD.MM.YYYY (or MM/YYYY for a month)`,
  );
};
/** Rejects values longer than any date without parsing them. */
const dayOf = (value: string, format: string) => (value.length > 50 ? undefined : dateOf(value, format));
/** Parses a date, the date part of a timestamp as written, or a month. */
const writtenDay = (value: string): string | undefined =>
  dayOf(value.split(/T| (?=\d\d:)/, 1)[0]!, 'YYYY-MM-DD') ?? dayOf(value, 'YYYY-MM');
const isWhole = (day: string): boolean => day.length > 7;
const invalid = (name: string, value: string, wanted: string) =>
  refused('date.invalid', `$${name}: ${JSON.stringify(value.slice(0, 40))} is not a valid date of the form ${wanted}`);

export const DATES: Record<string, Definition> = {
  readDate: {
    parameters: ['text', 'format?'],
    run: (value?: string, format = USUAL) => {
      const form = formatOf('readDate', format);
      if (value === undefined) return undefined;
      const date = dayOf(value, form);
      if (date === undefined) throw invalid('readDate', value, form);
      return date;
    },
    signature: '<ss?:s>',
  },
  writeDate: {
    parameters: ['date', 'format?'],
    run: (value?: string, format = USUAL) => {
      const form = formatOf('writeDate', format);
      if (value === undefined) return undefined;
      const day = writtenDay(value);
      if (day === undefined || (form.includes('DD') && !isWhole(day))) throw invalid('writeDate', value, '2026-11-24');
      return dateText(day, form);
    },
    signature: '<ss?:s>',
  },
  endOfMonth: {
    parameters: ['date'],
    run: (value?: string) => {
      if (value === undefined) return undefined;
      const month = writtenDay(value)?.slice(0, 7);
      if (month === undefined) throw invalid('endOfMonth', value, '2026-11-24 or 2026-11');
      const [year, number] = month.split('-').map(Number) as [number, number];
      return `${month}-${new Date(Date.UTC(year, number, 0)).getUTCDate()}`;
    },
    signature: '<s:s>',
  },
};
