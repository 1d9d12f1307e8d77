/** Loops of later versions that the tables keep as plain segments: TD3 with AT9, and TXI with DTM. */
import { describe, expect, it } from 'vitest';
import { encodeX12 } from './encode.ts';
import { again, allCodes, decodeText, envelopeOf, firstTransaction, ISA_00501, wrap } from './testdata/build.ts';

const notice = (...segments: string[]): string =>
  wrap('856', ['BSN*00*SHIP*20261123*1200', 'HL*1**S', ...segments], 'SH', '005010', ISA_00501);
const invoice = (line: string[], summary: string[]): string =>
  wrap('810', ['BIG*20261123*1', 'IT1*1*1*EA*2', ...line, 'TDS*200', ...summary], 'IN', '005010', ISA_00501);
const SAC = 'SAC*C*D240***100';
const TAXES = ['TXI*ST*1', 'DTM*007*20260101', 'TXI*CT*2', 'DTM*007*20260202'];
const taxed = { TXI: [{ TXI01: 'ST' }, { TXI01: 'CT' }], DTM: [{ DTM02: '20260101' }, { DTM02: '20260202' }] };

describe('repeated pairs', () => {
  it.each([
    [
      'TD3 and AT9 in an 856',
      notice('TD3*TL**A', 'AT9*4000', 'TD3*TL**B', 'AT9*5300', 'REF*BM*1'),
      { HLLoop: [{ TD3: [{ TD303: 'A' }, { TD303: 'B' }], AT9: [{ AT901: '4000' }, { AT901: '5300' }], REF: [{}] }] },
    ],
    ["TXI and DTM in a line's charge", invoice([SAC, ...TAXES], []), { IT1Loop: [{ SACLoop: [taxed] }] }],
  ])('%s are read as two arrays and written as pairs', (_, text, value) => {
    const decoded = decodeText(text);
    expect(allCodes(decoded)).toEqual([]);
    expect(firstTransaction(decoded).value).toMatchObject(value);
    expect(again(text)).toEqual({ text, problems: [] });
  });

  it("the dates of a summary charge's taxes follow the charge's own", () => {
    const decoded = decodeText(invoice([], [SAC, 'DTM*007*20251212', ...TAXES, 'CTT*1']));
    expect(allCodes(decoded)).toEqual([]);
    const DTM = [{ DTM02: '20251212' }, ...taxed.DTM];
    expect(firstTransaction(decoded).value).toMatchObject({ SACLoop: [{ ...taxed, DTM }] });
  });

  it('an AT9 after the last of several TD3 stays there', () => {
    const text = notice('TD3*TL**A', 'TD3*TL**B', 'AT9*5300');
    expect(again(text)).toEqual({ text, problems: [] });
  });

  it('an empty object stands for a TD3 without an AT9', () => {
    const text = notice('TD3*TL**A', 'AT9*4000', 'TD3*TL**B');
    const decoded = decodeText(text);
    const value = firstTransaction(decoded).value as { HLLoop: [{ AT9: object[] }] };
    value.HLLoop[0].AT9.push({});
    const written = encodeX12(envelopeOf(decoded.interchanges[0]!), [{ id: '856', control: '0001', value }]);
    expect(written).toMatchObject({ text, problems: [] });
  });

  it.each([
    ['an AT9 before the first TD3', notice('AT9*4000', 'TD3*TL**A')],
    ['a TD3 after a later segment', notice('TD3*TL**A', 'AT9*4000', 'REF*BM*1', 'TD3*TL**B')],
    ['a TD5 after an AT9', notice('TD5**2*ROAD', 'TD3*TL**A', 'AT9*4000', 'TD5**2*RAIL')],
  ])('%s is still out of order', (_, text) => expect(allCodes(decodeText(text))).toEqual(['x12.MisplacedSegment']));
});
