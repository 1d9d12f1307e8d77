/** Rare segments and elements that the standard allows must not be reported. */
import { expect, it } from 'vitest';
import { again, allCodes, decodeText, ISA, ISA_00501, wrap } from '../testdata/build.ts';

const CATALOG = ['BCT*PC', 'LIN**VP*A'];
const INVOICE = ['N1*BT*ACME', 'G17*1*CA*2*012345678905', 'G31*1*CA', 'G33*200'];
const ORDER = ['G50*N*20261123*PO-1', 'N1*BT*ACME'];

it.each([
  ['CRD', '832', 'SC', '004010', [...CATALOG, 'CRD*US*5', 'PID*F****Blue']],
  ['LFG', '832', 'SC', '004010', [...CATALOG, 'CTP**UCP*2', 'LFG*Paint*3*UN1263*F', 'CRC*01*Y*AB', 'QTY*01*1']],
  ['TRT', '832', 'SC', '006010', [...CATALOG, 'TRT*A', 'TRD*1', 'TRT*B', 'CTP**UCP*2']],
  ['CUR after CTP', '852', 'PD', '006010', ['XQ*H*20261123', 'LIN**VP*A', 'CTP**UCP*2', 'CUR*SE*USD', 'ZA*QS*1*EA']],
  ['MTX', '880', 'GP', '006010', ['G01*20261123*1', 'MTX**Thank you', ...INVOICE]],
  ['G2316', '875', 'OG', '004010', [ORDER[0]!, `G23*01*3${'*'.repeat(14)}01`, ORDER[1]!, 'G68*1*CA', 'G76*1*CA']],
  ['G7010', '875', 'OG', '004010', [...ORDER, 'G68*1*CA', `G70*12${'*'.repeat(9)}6`, 'G76*1*CA']],
  ['a long G6814', '875', 'OG', '004010', [...ORDER, `G68*1*CA${'*'.repeat(12)}2000000*1234567.89`, 'G76*1*CA']],
  ['NTE', '870', 'RS', '003040', ['BSR*2*PP*1*261123', 'NTE**Late', 'HL*1**O']],
  [
    'SSS with ITA',
    '830',
    'PS',
    '003040',
    ['BFR*00*1**DL*A*261123*261130*261123', 'SSS*N', 'LIN**VP*A', 'SSS*N', 'ITA*A***02'],
  ],
])('%s in the %s (group %s) of version %s', (_, id, group, version, segments) => {
  const text = wrap(id, segments, group, version, version > '004010' ? ISA_00501 : ISA);
  expect(allCodes(decodeText(text))).toEqual([]);
  const written = again(text);
  expect(written.problems).toEqual([]);
  expect(written.text).toContain(segments.join('~'));
});
