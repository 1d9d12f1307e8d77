import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { type OutgoingMessage, PublishFailedError } from '../../broker/broker.ts';
import { Unsettled } from '../../connectors/polling.ts';
import type { Environment, InForce } from '../environment.ts';
import { insisting } from '../insisting.ts';
import type { RawInterchange } from '../raw-interchange.ts';
import type { Taken } from '../traced.ts';
import { piecesOf, publishPieces, takeHere } from './large.ts';
import type { PlainDocument } from './plain.ts';

it('a piece that a full queue keeps in hand is let go when its source closes', async () => {
  const { promise: refused, resolve } = Promise.withResolvers<void>();
  const publish = async () => {
    resolve();
    throw new PublishFailedError('a queue is full');
  };
  const environment = { broker: { publish }, trouble() {}, failing: { failed() {} } } as unknown as Environment;
  const take = async (delivery: Taken) => {
    const message = { routingKey: 'orders:inbox' } as OutgoingMessage;
    await insisting(environment, delivery)
      .broker.publish(message)
      .catch(() => delivery.requeue());
  };
  const closing = new AbortController();
  const taken = takeHere({} as RawInterchange, take, closing.signal);
  await refused;
  closing.abort();
  await expect(taken).rejects.toBeInstanceOf(Unsettled);
});

it('a piece that is put off is not finished by its ack, but when its rest is', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [piece, rest] = [{ id: 'a' }, { id: 'a', only: [1] }] as RawInterchange[];
  const seen: unknown[] = [];
  const take = async (delivery: Taken) => {
    if (seen.push(delivery.made) === 1) delivery.later!(rest!);
    delivery.ack();
  };
  const taken = takeHere(piece!, take, new AbortController().signal).then(() => [...seen]);
  await vi.runAllTimersAsync();
  expect(await taken).toEqual([{ raw: piece }, { raw: rest }]);
});

it.each([0, 20, 39])(
  'a file is not taken if piece %i of 40 is refused while the next is being read',
  async (refused) => {
    async function* pieces() {
      for (let n = 0; n < 40; n++) {
        yield { id: String(n), label: '', receivedAt: 0 } as RawInterchange;
        await setImmediate();
      }
    }
    const publish = async ({ messageId }: OutgoingMessage) => {
      if (messageId === String(refused)) throw new PublishFailedError('the intake is full');
    };
    await expect(publishPieces({ publish }, pieces())).rejects.toThrow('the intake is full');
  },
);

async function codesOf(csv: object, text: string): Promise<string[][]> {
  const terms = { plan: { direction: 'Inbound', csv }, type: { plan: { type: 'price.v1' } } };
  const partner = { plan: { name: 'acme' }, inbound: { name: 'box' }, terms: [terms] };
  const inForce = { partners: new Map([['acme', partner]]) } as unknown as InForce;
  const body = Buffer.from(text);
  async function* read() {
    yield body;
  }
  const file = { id: 'file', channel: 'connector/box', label: 'a.csv', receivedAt: 0, epoch: 0, contentType: '' };
  const documents: PlainDocument[] = [];
  for await (const piece of piecesOf(inForce, { ...file, head: body, read })!)
    for (const line of piece.body.toString().split('\n')) documents.push(JSON.parse(line));
  return documents.map(({ problems }) => problems.map(({ code }) => code));
}

it('no part of a document goes on whose rows stand apart in a large file', async () => {
  const csv = { fields: [{ name: 'po' }], documentPer: 'Key', key: ['po'] };
  expect(await codesOf(csv, 'po\nP1\nP2\nP1\n')).toEqual([['csv.KeyAgain'], [], ['csv.KeyAgain']]);
});

it('what a large file says against its terms casts doubt on its documents before that, too', async () => {
  const fields = [{ name: 'due', type: 'Date', dateFormat: 'MM/DD/YYYY' }];
  expect(await codesOf({ fields }, 'due\n03/02/2026\n24/11/2026\n')).toEqual([['csv.InDoubt'], ['csv.InvalidDate']]);
});
