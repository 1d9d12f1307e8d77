import { expect, it } from 'vitest';
import * as edifact from '../edifact/testdata/build.ts';
import * as x12 from '../x12/testdata/build.ts';
import { inLines } from './lines.ts';

const wrapped = (text: string, length?: number): string => inLines(Buffer.from(text), length).toString();

it('wraps by bytes, and parts no character', () => {
  expect(wrapped('abcdefgühij', 4)).toBe('abcd\r\nefg\r\nühi\r\nj\r\n');
});

it('leaves alone what has no length, or lines of its own', () => {
  expect([wrapped('abcdef'), wrapped('abcde\nf', 4)]).toEqual(['abcdef', 'abcde\nf']);
});

it('what is wrapped is read as it was, wherever its lines end', () => {
  for (let shift = 1; shift <= 70; shift++) {
    const filler = 'x'.repeat(shift);
    const order = x12.wrap('850', ['BEG*00*SA*P1**20261124', 'PO1*1*1*EA*2', `PID*F****${filler}ü`], 'PO');
    expect(x12.decodeText(wrapped(order, 80))).toEqual(x12.decodeText(order));
    const segments = ['BGM+220+1', 'DTM+137:20261120:102', `FTX+AAI+++${filler}:it?'s 1?+1??:東`, 'UNS+S'];
    const message = edifact.wrap('ORDERS:D:96A:UN', segments, 'UNOY:4');
    expect(edifact.decodeText(wrapped(message, 80))).toEqual(edifact.decodeText(message));
  }
});

it('also where a line happens to end with the UNB, as in a file of a segment a line', () => {
  for (let shift = 1; shift <= 70; shift++) {
    const segments = ['BGM+220+1', 'DTM+137:20261120:102', `FTX+AAI+++${'x'.repeat(shift)}`, 'FTX+AAI+++1?+1', 'UNS+S'];
    const message = edifact.wrap('ORDERS:D:96A:UN', segments, 'UNOY:4');
    expect(edifact.decodeText(wrapped(message, message.indexOf('UNH')))).toEqual(edifact.decodeText(message));
  }
});
