/** The documents of one file, when RabbitMQ or PostgreSQL hold some of them up. */
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { OutgoingMessage } from '../../broker/broker.ts';
import { DocumentError } from '../../errors.ts';
import { compileExpression } from '../../mapping/compile.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import { createMetrics } from '../../telemetry/metrics.ts';
import type { Environment } from '../environment.ts';
import { Holds } from '../plan/holds.ts';
import { rawMessage } from '../raw-interchange.ts';
import { takeRaw } from './intake.ts';

interface Line {
  key: string;
  n: number;
}

/** Takes a file of NDJSON that an ordered Integration reads. The mapping finds no row for the key `missing`, and PostgreSQL is down. */
function take(lines: Line[], publish: (message: OutgoingMessage) => Promise<unknown>): Promise<void> {
  const nothing = () => {};
  const run = (line: Line) => {
    const waitsFor = { table: 'items', key: line.key };
    if (line.key !== 'missing') return line;
    throw new DocumentError({ class: 'ReferenceDataMissing', code: 'reference.missing', message: 'no row', waitsFor });
  };
  const takesLong = () => false;
  const type = { plan: { name: 'line-v1', type: 'line.v1' }, validate: () => true, rules: [], keys: [], takesLong };
  const mapping = { plan: {}, run, takesLong };
  const terms = [{ plan: { direction: 'Inbound', json: { documentPer: 'Line' } }, type, mapping }];
  const inForce = {
    holds: new Holds([]),
    partners: new Map([['acme', { plan: { name: 'acme' }, inbound: { name: 'box' }, terms }]]),
    integrations: new Map([['lines', { orderKey: compileExpression('key', 'test') }]]),
    subscribers: () => ({ integrations: ['lines'], queues: ['lines:inbox'] }),
  };
  const wait = () => Promise.reject(new StoreUnavailableError('PostgreSQL is down'));
  const environment = {
    ...{ inForce: () => inForce, now: () => 0, turn: nothing },
    ...{ journal: { write: async () => {} }, archive: { write: async () => {} }, broker: { publish } },
    ...{ log: { warn: nothing }, metrics: createMetrics(), failing: { isEmpty: true } },
    tables: { reserving: () => [], get: () => ({}), wait },
  } as unknown as Environment;
  const body = Buffer.from(lines.map((line) => JSON.stringify(line)).join('\n'));
  const raw = {
    id: 'file',
    channel: 'connector/box',
    label: 'a.ndjson',
    receivedAt: 0,
    epoch: 0,
    contentType: '',
    body,
  };
  return takeRaw(environment, { ...rawMessage(raw), revoked: new AbortController().signal } as never);
}

test('a document that is slow to be confirmed is overtaken by other keys, but not by its own', async () => {
  const arrived: number[] = [];
  const lines = ['a', 'b', 'a'].map((key, n) => ({ key, n }));
  await take(lines, async ({ body }) => {
    const { n } = JSON.parse(body.toString()) as Line;
    if (n === 0) await setImmediate();
    arrived.push(n);
  });
  expect(arrived).toEqual([1, 0, 2]);
});

test('if a document cannot be parked without PostgreSQL, it alone is tried again', async () => {
  const sent: unknown[] = [];
  const lines = ['a', 'missing', 'b'].map((key, n) => ({ key, n }));
  await take(lines, async ({ exchange, headers }) => sent.push([exchange, headers?.['crossdock-only']]));
  expect(sent).toEqual([
    ['work', undefined],
    ['work', undefined],
    ['retry:5s', '1'],
  ]);
});
