import { expect, it } from 'vitest';
import { syntaxAcknowledgment } from './edifact/acknowledge.ts';
import * as edifact from './edifact/testdata/build.ts';
import { functionalAcknowledgment } from './x12/acknowledge.ts';
import { allCodes, decodeText, wrap } from './x12/testdata/build.ts';

const times = (count: number, segment: string): string[] => Array(count).fill(segment);
const order = (...segments: string[]) => decodeText(wrap('850', ['BEG*00*SA*P1**20261124', ...segments], 'PO'));
const message = (...segments: string[]) =>
  edifact.wrap('ORDERS:D:96A:UN', ['BGM+220+1', 'DTM+137:20261120:102', ...segments, 'UNS+S']);

it('Errors behind any number of Warnings are listed, and the 997 rejects', () => {
  const decoded = order(...times(1_500, 'ZZZ*1'), ...times(1_500, 'PO1*1*1O*EA*2'));
  expect(allCodes(decoded).filter((code) => code === 'x12.InvalidNumber')).toHaveLength(1_000);
  expect(functionalAcknowledgment(decoded.interchanges[0]!.groups[0]!).AK9).toMatchObject({ AK901: 'R' });
});

it('a CONTRL names the Error behind them', () => {
  const { interchanges } = edifact.decodeText(message(...times(1_500, 'ZZZ+1'), 'LIN+1', 'QTY+21:1O'));
  expect(syntaxAcknowledgment(interchanges[0]!).SG1).toMatchObject([
    { UCM: { UCM03: '4' }, SG2: [{ UCS: { UCS01: '1505' } }] },
  ]);
});

it('a segment whose problem was not listed is not learnt as a sound one', () => {
  const lacking = 'PO1*1*1*EA*2**VP';
  order(...times(3_000, lacking));
  expect(allCodes(order(lacking))).toEqual(['x12.ConditionalElementMissing']);
});

it('Warnings between interchanges do not end the reading', () => {
  expect(edifact.decodeText(`${message()}--\n`.repeat(1_100)).interchanges).toHaveLength(1_100);
});
