import { expect, test } from 'vitest';
import type { Fact } from './facts.ts';
import { foldTransaction } from './fold.ts';
import { change, invoice, KEY, notice, order, PROCESS, receipt } from './test-support.ts';

const fold = (...facts: Fact[]) => foldTransaction(PROCESS, KEY, facts)!;
const reached = (...facts: Fact[]) =>
  fold(...facts).milestones.flatMap(({ name, state }) => (state === 'Reached' ? name : []));
const of = (partner: string, fact: Fact): Fact => ({ ...fact, source: `partner/${partner}` });
const po = { ...order([10]), recipients: ['acme'] };
const others = [notice('S', [[1, 10]]), invoice([[1, 10]]), change(1, 10, '2')].map((one) => of('globex', one));
const counted = of('warehouse', receipt('S', [[1, 10, 0]]));

test('only those whom an order went to ship, invoice and change it; anybody may receive it', () => {
  expect(reached(po, ...others, counted)).toEqual(['Released', 'Received']);
  expect(fold(po, ...others, counted).problems).toEqual(
    others.map(({ type, id }) => `${type} ${id} does not count: it is from globex, but the order went to acme`).sort(),
  );
  expect(reached({ ...po, recipients: ['acme', 'globex'] }, ...others, counted)).toContain('Matched');
});

test.each(['Replace', 'Cancel'])('a revision that went to nobody yet lets no stranger in: %s', (action) => {
  expect(fold(po, order([10], '3', action), ...others).problems.join()).toContain('invoice.v1');
});

test('the order of a customer is changed by no other, and may be shipped by another', () => {
  const sold = of('acme', order([10]));
  expect(fold(sold, of('globex', change(1, 5, '2'))).lines).toMatchObject([{ ordered: '10' }]);
  expect(fold(sold, of('acme', change(1, 5, '2'))).lines).toMatchObject([{ ordered: '5' }]);
  expect(reached(sold, ...others)).toContain('Shipped');
});

test.each([
  ['ours', po],
  ['that of a customer', of('acme', order([10]))],
])('another partner’s order under the same key neither adds to %s nor lets its sender in', (_, first) => {
  const rival = of('globex', order([7], '2'));
  expect(fold(rival, first)).toMatchObject({
    partners: ['acme'],
    lines: [{ ordered: '10' }],
    problems: [`order.v1 ${rival.id} does not count: it is from globex, and another order already has this key`],
  });
});
