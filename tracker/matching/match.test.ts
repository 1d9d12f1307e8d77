import { expect, test } from 'vitest';
import type { Fact } from '../process/facts.ts';
import { foldTransaction } from '../process/fold.ts';
import { invoice, KEY, notice, order, PROCESS, receipt, returned } from '../process/test-support.ts';

const open = (...facts: Fact[]) =>
  foldTransaction(PROCESS, KEY, facts)!.exceptions.filter(({ closedAt }) => closedAt === undefined);

test('a line that the receipt of its shipment leaves out is short, until another brings it', () => {
  const announced = [
    order([10, 10, 10]),
    notice('S', [
      [1, 10],
      [2, 10],
    ]),
    notice('T', [[3, 10]]),
  ];
  expect(open(...announced)).toEqual([]);
  const facts = [...announced, receipt('S', [[1, 10, 0]])];
  expect(open(...facts)).toMatchObject([
    { id: 'arrival/ReceivedTooLittle/2/S', expected: '10', actual: '0', money: '25' },
  ]);
  for (const shipment of ['S', 'U']) expect(open(...facts, receipt(shipment, [[2, 10, 0]]))).toEqual([]);
});

test('what is received or invoiced on a cancelled order is not ordered, until it is taken back', () => {
  const facts = [order([10]), order([10], '2', 'Cancel'), receipt('S', [[1, 10, 0]]), invoice([[1, 10]])];
  expect(open(...facts)).toMatchObject([
    { id: 'three-way/NotOrdered/1/received' },
    { id: 'three-way/NotOrdered/1/invoiced', money: '25' },
  ]);
  expect(open(...facts, returned([[1, 10]]), invoice([[1, -10]]))).toEqual([]);
});

const inPacks = (document: Fact): Fact => ({
  ...document,
  body: JSON.parse(JSON.stringify(document.body).replaceAll('"EA"', '"PK"')),
});
const ids = (...facts: Fact[]): string[] => open(...facts).map(({ id }) => id);

test('a quantity in a unit that cannot be converted is unknown, not zero', () => {
  const [po, asn, grn, bill] = [order([10]), notice('S', [[1, 10]]), receipt('S', [[1, 10, 0]]), invoice([[1, 10]])];
  expect(ids(po, inPacks(asn), grn, bill)).toEqual(['arrival/Unit/1/shipped']);
  expect(ids(po, asn, inPacks(grn), bill)).toEqual(['three-way/Unit/1/received']);
  expect(ids(po, asn, grn, inPacks(bill))).toEqual(['three-way/Unit/1/invoiced']);
});

test('an invoice is compared with the order while the received quantity is unknown', () => {
  expect(open(order([10]), inPacks(receipt('S', [[1, 10, 0]])), invoice([[1, 14]]))).toMatchObject([
    { id: 'three-way/Unit/1/received' },
    { id: 'three-way/InvoicedTooMuch/1', expected: '10', actual: '14', money: '10' },
  ]);
});

test('a surplus over both the order and its only notice is at stake once', () => {
  const [po, grn] = [order([100]), receipt('S', [[1, 104, 0]])];
  expect(open(po, notice('S', [[1, 100]]), grn)).toMatchObject([{ id: 'arrival/ReceivedTooMuch/1', money: '10' }]);
  expect(ids(po, notice('S', [[1, 90]]), grn)).toEqual(['arrival/ReceivedTooMuch/1', 'arrival/ReceivedTooMuch/1/S']);
});

test('an invoice for an unknown order is an exception with a due date, until the order arrives', () => {
  const [early, bill] = [[notice('S', [[1, 400]]), receipt('S', [[1, 400, 0]])], invoice([[1, 400]])];
  expect(open(...early)).toEqual([]);
  expect(open(...early, bill)).toMatchObject([
    { id: 'three-way/NotOrdered/1/invoiced', money: '1000', currency: 'EUR', dueAt: bill.at + 8 * 3_600_000 },
  ]);
  const po = order([400]);
  expect(open(...early, bill, po)).toEqual([]);
  // An order that was accepted first leaves no trace of an exception, however late it is folded.
  expect(foldTransaction(PROCESS, KEY, [bill, { ...po, at: 0 }])!.exceptions).toEqual([]);
  expect(open(bill, { ...po, body: undefined })).toEqual([]);
});

test('invoicing more than was ordered is an exception before any receipt', () => {
  const po = order([100]);
  for (const quantity of [40, 100, 105]) expect(open(po, invoice([[1, quantity]]))).toEqual([]);
  expect(open(po, invoice([[1, 500]]))).toMatchObject([
    { id: 'three-way/InvoicedTooMuch/1', expected: '100', actual: '500', money: '1000' },
  ]);
  expect(open(po, invoice([[1, 500]]), invoice([[1, -400]]))).toEqual([]);
});

test('an invoice for a line that its receipt leaves out is too high, but not one for a line on its way', () => {
  const facts = [
    order([10, 10, 10]),
    notice('S', [
      [1, 10],
      [2, 10],
    ]),
    notice('T', [[3, 10]]),
    receipt('S', [[1, 10, 0]]),
    invoice([
      [1, 10],
      [2, 10],
      [3, 10],
    ]),
  ];
  expect(open(...facts)).toMatchObject([
    { id: 'arrival/ReceivedTooLittle/2/S' },
    { id: 'three-way/InvoicedTooMuch/2', expected: '0', actual: '10', money: '25', owner: 'procurement' },
  ]);
  expect(open(...facts, receipt('S', [[2, 10, 0]]))).toEqual([]);
});

const stakes = (...facts: Fact[]) => Object.fromEntries(open(...facts).map(({ id, money }) => [id, money]));

test('units that are short and invoiced are at stake once, across matches', () => {
  const announced = [order([100]), notice('S', [[1, 100]])];
  // 300 invoiced, 225 payable.
  expect(stakes(...announced, receipt('S', [[1, 90, 0]]), invoice([[1, 100]], '3.00'))).toEqual({
    'arrival/ReceivedTooLittle/1/S': undefined,
    'three-way/InvoicedTooMuch/1': '25',
    'three-way/Price/1': '50',
  });
  expect(stakes(...announced, receipt('S', [[1, 80, 4]]), invoice([[1, 90]]))).toEqual({
    'three-way/Damaged/1': undefined,
    'arrival/ReceivedTooLittle/1/S': undefined,
    'three-way/InvoicedTooMuch/1': '25',
  });
});

test('a surplus that is announced and then invoiced or received is at stake once', () => {
  const announced = [order([100]), notice('S', [[1, 120]])];
  expect(stakes(...announced)).toEqual({ 'arrival/ShippedTooMuch/1': '50' });
  expect(stakes(...announced, invoice([[1, 120]]))).toEqual({ 'three-way/InvoicedTooMuch/1': '50' });
  expect(stakes(...announced, receipt('S', [[1, 120, 0]]))).toEqual({ 'three-way/ReceivedTooMuch/1': '50' });
});

test('the tolerances of receipt and invoice do not stack', () => {
  const billed = (received: number, invoiced: number) =>
    open(order([100]), receipt('S', [[1, received, 0]]), invoice([[1, invoiced]])).filter(
      ({ match }) => match === 'three-way',
    );
  expect(billed(105, 110)).toMatchObject([{ kind: 'InvoicedTooMuch', expected: '105', actual: '110', money: '12.5' }]);
  for (const received of [100, 103, 105]) expect(billed(received, 105)).toEqual([]);
  expect(billed(120, 120)).toMatchObject([{ kind: 'ReceivedTooMuch' }]);
});

test('damaged units are no longer at stake once they are credited, or left off the invoice', () => {
  const arrived = [order([40]), receipt('S', [[1, 36, 4]])];
  const damage = (...billed: number[]) =>
    open(...arrived, ...billed.map((n) => invoice([[1, n]]))).find(({ kind }) => kind === 'Damaged')!.money;
  expect([damage(), damage(20)]).toEqual(['10', '10']);
  expect(damage(40, -3)).toBe('2.5');
  expect([damage(40, -4), damage(36)]).toEqual([undefined, undefined]);
  expect(ids(...arrived, invoice([[1, 40]]), invoice([[1, -4]]))).toEqual(['three-way/Damaged/1']);
});

test('missing units are no longer at stake once they are credited', () => {
  const facts = [order([100]), notice('S', [[1, 100]]), receipt('S', [[1, 90, 0]]), invoice([[1, 100]])];
  expect(stakes(...facts, invoice([[1, -10]]))).toStrictEqual({ 'arrival/ReceivedTooLittle/1/S': undefined });
});
