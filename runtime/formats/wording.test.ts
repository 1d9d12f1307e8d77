/** Problems that partners' files often cause must say what is wrong. */
import { expect, it } from 'vitest';
import * as edifact from './edifact/testdata/build.ts';
import { again, decodeText, firstTransaction, wrap } from './x12/testdata/build.ts';

const order = (version: string, ...segments: string[]): string =>
  wrap('850', ['BEG*00*SA*1**20261123', ...segments, 'PO1*1*1*EA'], 'PO', version);
const messagesOf = ({ problems }: { problems: { message: string }[] }): string[] =>
  problems.map(({ message }) => message);

it('names the version for an X12 segment that only other versions have', () => {
  expect(messagesOf(firstTransaction(decodeText(order('005010VICS', 'N9*ZZ*1', 'MSG*Hello'))))).toEqual([
    'MSG is not a segment of the 850 in version 005010VICS',
  ]);
});

it('names the directory for an EDIFACT segment that only other directories have', () => {
  const text = edifact.wrap('ORDERS:D:03B:UN', ['BGM+220+1+9', 'DTM+137:20261120:102', 'PAT+1', 'UNS+S']);
  expect(messagesOf(edifact.decodeText(text).interchanges[0]!.groups[0]!.transactions[0]!)).toEqual([
    'PAT is not a segment of ORDERS:D:03B:UN',
  ]);
});

it('suggests what an ISA lacks if it runs into the GS', () => {
  expect(messagesOf(decodeText(order('004010').replace('>~', '~')))[0]).toBe(
    'the ISA ends with "G", which cannot be a segment terminator: ISA16 (the component separator) or the terminator after it may be missing',
  );
});

it('says which characters a qualifier may have', () => {
  expect(again(order('004010').replace('*ZZ*', '*zz*')).problems).toMatchObject([
    { message: `the sender's qualifier "zz" is not two capital letters or digits` },
  ]);
});

it('counts a single character in the singular', () => {
  const decoded = decodeText(order('004010', 'CUR*B*USD').replace(' '.repeat(10), ' '));
  expect(messagesOf(decoded.interchanges[0]!)).toEqual(['ISA02 has 1 character, not 10']);
  expect(messagesOf(firstTransaction(decoded))).toEqual([expect.stringContaining('has 1 character, at least 2')]);
});
