/** What a match finds on an order line, and the figures that it is found in. */
import type { Contribution } from '../process/lines.ts';
import { type Exact, sum } from '../process/read.ts';

export interface Found {
  id: string;
  match: string;
  kind: Kind;
  line: string;
  expected: string;
  actual: string;
  money?: string;
  currency?: string;
  /** By how many the figures differ, where they are quantities. */
  pieces?: Exact;
}
export type Kind =
  | 'NotOrdered'
  | 'OtherItem'
  | 'ShippedTooMuch'
  | 'ReceivedTooMuch'
  | 'ReceivedTooLittle'
  | 'Damaged'
  | 'InvoicedTooMuch'
  | 'InvoicedTooLittle'
  | 'Price'
  | 'Currency'
  | 'Unit'
  | 'Date';

export type Facts = readonly Contribution[];

export const quantityOf = (facts: Facts): Exact => sum(facts.map(({ quantity }) => quantity));
/** If a unit cannot be converted, the sum is only a lower bound: it can be too high, but not too low, and nothing can be compared with it. */
export const isCountable = (facts: Facts): boolean => facts.every(({ foreignUnit }) => foreignUnit === undefined);
