import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { compileExpression } from '../../../runtime/mapping/compile.ts';
import type { Table } from '../../../runtime/mapping/mapping.ts';

const resourcesIn = (file: string) =>
  parseAllDocuments(readFileSync(join(import.meta.dirname, '..', file), 'utf8')).map((resource) => resource.toJS());
const rules: { name: string; when: string; messageExpression: string; severity: string }[] = resourcesIn(
  'ship-notice.yaml',
).flatMap(({ spec }) => spec.rules ?? []);
const suppliers: Record<string, unknown>[] = resourcesIn('open-orders.yaml').flatMap(
  ({ spec }) => spec.inline?.rows ?? [],
);

const table = (name: string, column: string, rows: Record<string, unknown>[]): Table => ({
  name,
  key: [column],
  get: ([key]) => rows.find((row) => row[column] === key),
  find: () => [],
});
const ofAcme = (orderNumber: string, open: number) => ({
  orderNumber,
  supplierCode: '100345',
  lines: [{ orderLine: 1, sku: 'AC-1001', open }],
});
const tables = {
  'open-orders': table('open-orders', 'orderNumber', [ofAcme('PO-1', 100), ofAcme('PO-2', 100), ofAcme('PO-3', 0)]),
  suppliers: table('suppliers', 'partner', suppliers),
};
const order = (orderNumber: string, ...cartons: number[]) => ({
  orderNumber,
  lines: cartons.map((quantity) => ({ orderLine: 1, sku: 'AC-1001', quantity })),
});
const withLine = (orderLine: number) => ({ orderNumber: 'PO-1', lines: [{ orderLine, sku: 'AC-1002', quantity: 1 }] });

/** Why the first of the orders is refused. */
function refusals(partner: string, ...orders: object[]): unknown[] {
  const context = { tables, bindings: { partner, document: { orders } } };
  return rules.flatMap(({ name, when, messageExpression, severity }) => {
    const evaluate = (source: string) => compileExpression(source, name).evaluate(orders[0], context);
    return severity === 'Reject' && evaluate(when) ? [evaluate(messageExpression)] : [];
  });
}

test('the cartons of one order line together must not exceed what is open', () => {
  const tooMuch = ['Order PO-1: the quantity exceeds what is open by 20'];
  expect(refusals('acme-supplies', order('PO-1', 120))).toEqual(tooMuch);
  expect(refusals('acme-supplies', order('PO-1', 60, 60))).toEqual(tooMuch);
  expect(refusals('acme-supplies', order('PO-1', 60), order('PO-1', 60))).toEqual(tooMuch);
  expect(refusals('acme-supplies', order('PO-1', 60, 40), order('PO-2', 60))).toEqual([]);
});

test.each([
  ['of another supplier', order('PO-1', 100)],
  ['of another supplier, for more than is open', order('PO-1', 120)],
  ['of another supplier, for a line that it does not have', withLine(2)],
  ['of another supplier that is closed', order('PO-3', 1)],
])('a notice for an order %s is refused, and reveals nothing else', (_, one) => {
  expect(refusals('sunrise-goods', one)).toEqual([`Order ${one.orderNumber} is not among your open orders`]);
});

test('a notice that overtakes its order passes', () => {
  expect(refusals('sunrise-goods', order('PO-9', 120))).toEqual([]);
});

test('an order is closed once everything has been shipped', () => {
  expect(refusals('acme-supplies', order('PO-3', 1))).toContain('Order PO-3 is closed: everything has been shipped');
});

test('an additional item is refused, and a substitute is not', () => {
  expect(refusals('acme-supplies', withLine(2))).toEqual([
    'Order PO-1: item AC-1002 is not on the order, which has no line 2',
  ]);
  expect(refusals('acme-supplies', withLine(1))).toEqual([]);
});

test("the table of suppliers has every Partner's number in the ERP", () => {
  const numbers = resourcesIn('partners.yaml').map(({ metadata, spec }) => ({
    partner: metadata.name,
    code: spec.identifiers.find(({ system }: { system?: string }) => system === 'erp').value,
  }));
  expect(suppliers).toEqual(numbers);
});
