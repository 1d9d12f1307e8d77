import { expect, it } from 'vitest';
import { encodeCsv } from './csv/csv.ts';
import { encodeFixed, type FixedSpec } from './fixed/fixed.ts';

const fields = [{ name: 'sku', start: 2, length: 5 }];
const rows: FixedSpec = { fields, documentPer: 'File' };
const records: FixedSpec = {
  records: [
    { name: 'head', tag: 'H', fields },
    { name: 'texts', tag: 'T', within: 'head', fields },
  ],
};
const row = { sku: 'A' };

it.each<[unknown, string[], FixedSpec]>([
  [{ lines: [row] }, ['/0/lines'], rows],
  [{ rows: Array(2).fill({ ...row, qty: 0 }) }, ['/0/rows/0/qty'], rows],
  [{ rows: [[row, row], 'A'] }, ['/0/rows/0', '/0/rows/1'], rows],
  [{ rows: [{ ...row, qty: null }, null] }, [], rows],
  [{}, [], rows],
  [{ head: row, texts: [row] }, ['/0/texts'], records],
  [{ head: { ...row, texts: [row] } }, [], records],
])('what would not be written of %j is an Error: %j', (document, paths, spec) => {
  for (const encode of [encodeCsv, encodeFixed])
    expect(encode([document], spec).problems).toMatchObject(
      paths.map((path) => ({ severity: 'Error', place: { path } })),
    );
});
