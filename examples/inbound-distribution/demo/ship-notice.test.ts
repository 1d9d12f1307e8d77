import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { compileExpression } from '../../../runtime/mapping/compile.ts';
import type { Table } from '../../../runtime/mapping/mapping.ts';

const rule: { when: string; messageExpression: string } = parseAllDocuments(
  readFileSync(join(import.meta.dirname, '../ship-notice.yaml'), 'utf8'),
)
  .flatMap((resource) => resource.toJS().spec.rules ?? [])
  .find(({ name }) => name === 'QuantityIsOpen');
const openOrders: Table = {
  name: 'open-orders',
  key: ['orderNumber'],
  get: ([orderNumber]) => (orderNumber === 'PO-3' ? undefined : { lines: [{ orderLine: 1, open: 100 }] }),
  find: () => [],
};
const order = (orderNumber: string, ...cartons: number[]) => ({
  orderNumber,
  lines: cartons.map((quantity) => ({ orderLine: 1, quantity })),
});
/** What the sender is told about the first of the orders, if it is refused. */
function refusal(...orders: object[]): unknown {
  const context = { tables: { 'open-orders': openOrders }, bindings: { document: { orders } } };
  const evaluate = (source: string) => compileExpression(source, 'QuantityIsOpen').evaluate(orders[0], context);
  return evaluate(rule.when) ? evaluate(rule.messageExpression) : undefined;
}

test('the cartons of one order line together must not exceed what is open', () => {
  const tooMuch = 'Order PO-1: the quantity exceeds what is open by 20';
  expect(refusal(order('PO-1', 120))).toBe(tooMuch);
  expect(refusal(order('PO-1', 60, 60))).toBe(tooMuch);
  expect(refusal(order('PO-1', 60), order('PO-1', 60))).toBe(tooMuch);
  expect(refusal(order('PO-1', 60, 40), order('PO-2', 60))).toBeUndefined();
  expect(refusal(order('PO-3', 120))).toBeUndefined();
});
