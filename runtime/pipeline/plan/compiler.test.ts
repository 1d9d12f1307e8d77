import { expect, it } from 'vitest';
import { NO_CONTEXT } from '../../mapping/compile.ts';
import { withRows } from '../../mapping/lookups.ts';
import type { Plan } from '../../plan.ts';
import { PlanCompiler } from './compiler.ts';

function orderKeyOf(keyExpression: string, input: unknown): unknown {
  const orders = { part: 'integration', name: 'orders', source: {}, destinations: [], ordering: { keyExpression } };
  const index = { integrations: { orders: { hash: 'orders', generation: 1 } }, partners: {} };
  const plan = { index, parts: { orders } } as unknown as Plan;
  const outcome = new PlanCompiler().compile(plan).integrations.get('orders')!;
  if (!outcome.ok) throw outcome.error;
  return withRows(() => outcome.value.orderKey!.evaluate(input, NO_CONTEXT));
}

it('refuses a key that is cheap to compute but would never finish being written', async () => {
  expect(await orderKeyOf('[site, {"no": number}]', { site: 'A', number: 7 })).toEqual(['A', { no: 7 }]);
  const outcome = async () => void (await orderKeyOf(`{"v": 1}${'.{"a": $, "b": $}'.repeat(60)}`, {}));
  await expect(outcome()).rejects.toMatchObject({
    class: 'MappingFailed',
    code: 'budget.exceeded',
    message: expect.stringMatching(/^Integration orders, ordering.keyExpression: .*too large/),
  });
});
