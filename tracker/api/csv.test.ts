import { expect, it } from 'vitest';
import { csvOf } from './csv.ts';

const list = {
  items: [
    { name: '=1+1', displayName: 'Tools OÜ' },
    { name: '004711', displayName: '340123567002004018' },
  ],
};
const cells = (forSheet: boolean): string[][] =>
  csvOf('GET /partners', list, forSheet)
    .split('\r\n')
    .slice(1, 3)
    .map((line) => line.split(',').slice(0, 2));

it('a spreadsheet reads umlauts, keeps leading zeros and all digits, and runs nothing', () => {
  expect(csvOf('GET /partners', list, true).charAt(0)).toBe('\ufeff');
  expect(cells(true)).toEqual([
    ["'=1+1", 'Tools OÜ'],
    ['"=""004711"""', '"=""340123567002004018"""'],
  ]);
});

it('a program gets the values as they are', () => {
  expect(csvOf('GET /partners', list)).toMatch(/^name,/);
  expect(cells(false)[1]).toEqual(['004711', '340123567002004018']);
});

it('nor does one run anything that divides at semicolons; a GTIN and 12E3 stay what they are', () => {
  const items = [{ name: 'x;=1+1;', displayName: '4056789010019', usage: '12E3' }];
  expect(csvOf('GET /partners', { items }, true)).toContain(`x;'=1+1;,"=""4056789010019""","=""12E3""",`);
});
