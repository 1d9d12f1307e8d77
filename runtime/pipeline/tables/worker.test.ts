import { expect, it } from 'vitest';
import type { Delivery } from '../../broker/broker.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import type { Arriving } from '../../tables/standing.ts';
import type { Environment } from '../environment.ts';
import { TableWorker } from './worker.ts';

const document = (id: string) => ({ 'ce-id': id, 'ce-type': 'order.v1', 'ce-source': '/system/erp' });

/** Takes the messages as one batch, in which the document `bad` and every mark fail with `error`. */
async function take(messages: Delivery['headers'][], error?: Error) {
  const applied: string[] = [];
  const tables = {
    async apply(_: string, documents: Arriving[]) {
      if (documents.some(({ id }) => id === 'bad')) throw error;
      applied.push(...documents.map(({ id }) => id));
    },
    mark: () => Promise.reject(error),
  };
  const worker = new TableWorker({ tables } as unknown as Environment);
  const outcomes = messages.map((headers) =>
    worker.take('orders', { headers, body: Buffer.from('{}') } as Delivery).then(
      () => 'done',
      ({ message }: Error) => message,
    ),
  );
  return { outcomes: await Promise.all(outcomes), applied };
}

it('fails only the message that is not a document', async () => {
  expect(await take([document('a'), {}, document('b')])).toEqual({
    outcomes: ['done', expect.stringMatching(/^it has no ce-id/), 'done'],
    applied: ['a', 'b'],
  });
});

it.each([document('bad'), { 'crossdock-mark': 1e30 }])(
  'fails only %j, which causes an unexpected error',
  async (bad) => {
    expect(await take([document('a'), bad, document('b')], new RangeError('defect'))).toEqual({
      outcomes: ['done', 'defect', 'done'],
      applied: ['a', 'b'],
    });
  },
);

it('has the whole batch wait while PostgreSQL is unavailable', async () => {
  expect(await take([document('a'), document('bad')], new StoreUnavailableError('away'))).toEqual({
    outcomes: ['away', 'away'],
    applied: [],
  });
});
