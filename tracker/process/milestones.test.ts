import { expect, test } from 'vitest';
import type { Fact } from './facts.ts';
import { foldTransaction } from './fold.ts';
import { change, invoice, KEY, notice, order, PROCESS, receipt } from './test-support.ts';

const since = (name: string, ...facts: Fact[]) =>
  foldTransaction(PROCESS, KEY, facts)!.milestones.find((one) => one.name === name)!.at;
const again = (quantity: number, sequence: string, action = 'Replace') =>
  notice('S', [[1, quantity]], sequence, action);

test('a milestone counts from the earliest revision since which it held without a break', () => {
  const [po, asn, grn, bill] = [order([10]), notice('S', [[1, 10]]), receipt('S', [[1, 10, 0]]), invoice([[1, 10]])];
  expect(since('Shipped', po, asn, again(10, '2'), again(10, '3'))).toBe(asn.at);
  expect(since('Matched', po, asn, grn, bill, again(10, '2'))).toBe(bill.at);
  for (const broken of [again(9, '2'), again(10, '2', 'Cancel'), change(1, 12, '2')]) {
    const whole = again(12, '3');
    expect(since('Shipped', po, asn, broken, whole, again(12, '4'))).toBe(whole.at);
  }
});

test('an order that is sent again is released anew only to another partner', () => {
  const [po, next] = [{ ...order([10]), recipients: ['acme'] }, order([10], '2', 'Replace')];
  expect(since('Released', po, { ...next, recipients: ['acme'] })).toBe(po.at);
  expect(since('Released', po, { ...next, recipients: ['globex'] })).toBe(next.at);
});
