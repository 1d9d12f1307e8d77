import { expect, test } from 'vitest';
import type { JournalEntry } from '../../journal/entry.ts';
import type { PayloadEntry } from '../../journal/payload.ts';
import { compileExpression } from '../../mapping/compile.ts';
import { ACKNOWLEDGMENTS } from '../../names.ts';
import type { Environment } from '../environment.ts';
import { Holds } from '../plan/holds.ts';
import { rawMessage } from '../raw-interchange.ts';
import type { Taken } from '../traced.ts';
import { takeRaw } from './intake.ts';

const order = (sender: string, control: number) =>
  `ISA*00*          *00*          *ZZ*${sender.padEnd(15)}*ZZ*US             *261120*0600*U*00401*00000000${control}*0*P*>~` +
  `GS*PO*${sender}*US*20261120*0600*1*X*004010~ST*850*0001~BEG*00*SA*PO**20261120~PO1*1*5*EA*3~SE*4*0001~GE*1*1~IEA*1*00000000${control}~`;

test('a piece that waited for its turn while its connection was lost is left to its redelivery', async () => {
  let backs = 0;
  const piece = {
    headers: { 'crossdock-piece': '{}' },
    revoked: AbortSignal.abort(),
    requeue: () => {
      backs += 1;
    },
  };
  // Nothing of the environment is touched.
  await takeRaw({} as Environment, piece as unknown as Taken);
  expect(backs).toBe(1);
});

test('what comes from a partner on hold waits, though the mailbox is open for others who share it', async () => {
  const partner = (name: string) => ({
    plan: { name, identifiers: [{ scheme: 'X12', value: name.toUpperCase() }], acknowledgments: { send: 'None' } },
    inbound: { name: 'box' },
    terms: [],
  });
  const sent: { to: string; only: unknown }[] = [];
  const nothing = () => {};
  const holds = new Holds([{ name: 'stop', kind: 'Partner', target: 'acme', direction: 'Inbound', reason: 'wrong' }]);
  const partners = new Map(['acme', 'globex'].map((name) => [name, partner(name)]));
  const environment = {
    inForce: () => ({ holds, partners, organization: { identifiers: [] } }),
    now: () => 0,
    turn: nothing,
    log: { warn: nothing },
    metrics: { documents: { inc: nothing } },
    journal: { write: async () => {} },
    archive: { write: async () => {} },
    broker: {
      publish: async ({ exchange, routingKey, headers }: ReturnType<typeof rawMessage>) =>
        void sent.push({ to: exchange || routingKey, only: headers?.['crossdock-only'] }),
    },
  } as unknown as Environment;
  const take = async (text: string) => {
    const raw = { id: 'file', channel: 'connector/box', label: 'a.edi', receivedAt: 0, epoch: 0, contentType: '' };
    const message = rawMessage({ ...raw, body: Buffer.from(text) });
    await takeRaw(environment, { ...message, revoked: new AbortController().signal } as never);
    return sent.splice(0);
  };
  expect(await take(order('ACME', 1))).toEqual([{ to: 'retry:5s', only: undefined }]);
  // The other partner has no terms for an order, which is found out at once.
  expect(await take(order('GLOBEX', 1) + order('ACME', 2))).toEqual([
    { to: 'parked', only: '0' },
    { to: 'retry:5s', only: '1' },
  ]);
});

test('a document that is acknowledged waits in its inbox, so that a crash during its delivery sends no second 997', async () => {
  const nothing = () => {};
  const type = { plan: { type: 'order.v1' }, validate: () => true, rules: [], keys: [], takesLong: () => false };
  const acme = {
    plan: {
      name: 'acme',
      identifiers: [{ scheme: 'X12', value: 'ACME' }],
      acknowledgments: { send: 'Functional', x12: '997', interchange: 'None' },
    },
    inbound: { name: 'box' },
    terms: [{ plan: { direction: 'Inbound', x12: { transaction: '850' } }, type }],
  };
  const sent: string[] = [];
  const environment = {
    inForce: () => ({
      holds: new Holds([]),
      partners: new Map([['acme', acme]]),
      organization: { identifiers: [] },
      subscribers: () => ({ integrations: ['orders'], queues: ['orders:inbox'] }),
    }),
    tables: { reserving: () => [] },
    now: () => 0,
    failing: { isEmpty: true },
    metrics: { documents: { inc: nothing } },
    journal: { write: async () => {} },
    archive: { write: async () => {} },
    onward: (to: string) => void sent.push(`handed to ${to}`),
    broker: { publish: async ({ routingKey }: ReturnType<typeof rawMessage>) => void sent.push(routingKey) },
  } as unknown as Environment;
  const raw = { id: 'file', channel: 'connector/box', label: 'a.edi', receivedAt: 0, epoch: 0, contentType: '' };
  const message = rawMessage({ ...raw, body: Buffer.from(order('ACME', 1)) });
  await takeRaw(environment, { ...message, revoked: new AbortController().signal } as never);
  expect(sent).toEqual(['orders:inbox', ACKNOWLEDGMENTS]);
});

test('a list of no rows is no failure, and leaves a word', async () => {
  const said: unknown[] = [];
  const csv = { fields: [{ name: 'sku' }], header: true };
  const terms = [{ plan: { direction: 'Inbound', csv }, type: { plan: { name: 'price-v1' } } }];
  const plan = { name: 'acme', identifiers: [], acknowledgments: { send: 'None' } };
  const environment = {
    inForce: () => ({ holds: new Holds([]), partners: new Map([['acme', { plan, inbound: { name: 'box' }, terms }]]) }),
    log: { info: (message: string, fields: object) => void said.push([message, fields]) },
    archive: { write: async () => {} },
  } as unknown as Environment;
  const raw = { id: 'f', channel: 'connector/box', label: 'prices.csv', receivedAt: 0, epoch: 0, contentType: '' };
  const message = rawMessage({ ...raw, body: Buffer.from('sku\n') });
  await takeRaw(environment, { ...message, revoked: new AbortController().signal } as never);
  expect(said).toEqual([['a file holds no document', { file: 'prices.csv', connector: 'connector/box', bytes: 4 }]]);
});

test('what its type refuses is kept as it was checked, with its numbers, so that a person can mend it', async () => {
  const kept: unknown[] = [];
  const told: unknown[] = [];
  const nothing = () => {};
  const type = {
    plan: { name: 'notice-v1', type: 'notice.v1' },
    validate: Object.assign(() => false, {
      errors: [{ keyword: 'type', params: {}, instancePath: '/pieces', message: 'must be number' }],
    }),
    rules: [],
    takesLong: () => false,
    keys: [{ name: 'shipment', expression: compileExpression('shipment', 'test') }],
  };
  const environment = {
    inForce: () => ({
      holds: new Holds([]),
      partners: new Map(),
      integrations: new Map([['notices', { plan: { name: 'notices' }, source: { type } }]]),
    }),
    tables: { reserving: () => [] },
    now: () => 0,
    turn: nothing,
    log: { warn: nothing },
    metrics: { documents: { inc: nothing } },
    journal: { write: async ({ outcome, keys }: JournalEntry) => void told.push([outcome, keys]) },
    archive: {
      write: async ({ type, destination, body }: PayloadEntry) => void kept.push([type, destination, String(body)]),
    },
    broker: { publish: async () => {} },
  } as unknown as Environment;
  const raw = { id: 'file', channel: 'integration/notices', label: 'n.json', receivedAt: 0, epoch: 0, contentType: '' };
  const message = rawMessage({ ...raw, body: Buffer.from('{"pieces": "many", "shipment": "S-1"}') });
  await takeRaw(environment, { ...message, revoked: new AbortController().signal } as never);
  expect(kept).toContainEqual(['notice.v1', '', '{"pieces":"many","shipment":"S-1"}']);
  expect(told).toEqual([['DeadLettered', { shipment: ['S-1'] }]]);
});
