import { expect, it } from 'vitest';
import { evaluatorOf, NO_CONTEXT } from '../compile.ts';

const many = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i));
const input = {
  orders: many(10_000, () => ({ lines: many(10, () => ({ quantity: 1 })) })),
  rows: many(100_000, (i) => ({ site: `s${i % 2}`, quantity: 1 })),
  notes: many(2_000, () => 'x'.repeat(2_000)),
  bySku: Object.fromEntries(many(10_000, (i) => [`k${i}`, many(10, () => 1)])),
  csv: 'abcd,'.repeat(60_000),
};

it.each([
  ['$sum(orders.lines.quantity)', 100_000],
  ['(rows{site: $sum(quantity)}).s0', 50_000],
  ['$count(bySku.*)', 100_000],
  ['$contains($replace(csv, ",", ";"), ",")', false],
  ['$contains($string(notes), "y")', false],
  ['$contains($reduce(rows, function($text, $row) { $text & $row.site & ";" }, ""), "y")', false],
  ['$contains($reduce(notes, function($text, $note) { $text = "" ? $note : $note & "," & $text }), "y")', false],
])('a result that grows piece by piece is charged once for each piece: %s', (source, result) => {
  expect(evaluatorOf(source, 'test')(input, NO_CONTEXT, { steps: 2_000_000, milliseconds: Infinity })).toBe(result);
});
