/** The writer's own decisions, against a broker whose confirms the test gives. Real streams: test/rabbitmq. */
import { setImmediate as soon } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { type Broker, type OutgoingMessage, PublishFailedError } from '../broker/broker.ts';
import type { JournalEntry } from './entry.ts';
import { unpack } from './packed.ts';
import { openJournal } from './writer.ts';

const log = { info: () => {}, warn: () => {}, error: () => {} };
const entry = (id: string): JournalEntry => ({ id, document: id }) as JournalEntry;

function controlled() {
  const published: { message: OutgoingMessage; confirm: () => void; fail: (error: Error) => void; ids: string[] }[] =
    [];
  const publish = (message: OutgoingMessage) =>
    new Promise<void>((resolve, reject) => {
      const ids = (JSON.parse(unpack(message.body).toString()) as JournalEntry[]).map(({ id }) => id);
      published.push({ message, confirm: resolve, fail: reject, ids });
    });
  return { published, broker: { publish } as unknown as Broker };
}
const turn = () => new Promise((resolve) => setTimeout(resolve, 10));
async function arrival<T>(list: readonly T[], index: number): Promise<T> {
  const end = performance.now() + 5_000;
  while (list.length <= index) {
    if (performance.now() > end) throw new Error(`message ${index} was not published`);
    await turn();
  }
  return list[index]!;
}

test('the entries of a turn are one message, and are written when it is confirmed', async () => {
  const { published, broker } = controlled();
  const journal = openJournal(broker, { namespace: 'n', log });
  let written = 0;
  const writes = ['a', 'b', 'c'].map((id) => journal.write(entry(id)).then(() => written++));
  const batch = await arrival(published, 0);
  expect(batch.ids).toEqual(['a', 'b', 'c']);
  expect(batch.message).toMatchObject({ exchange: '', routingKey: 'journal', messageId: 'a' });
  await turn();
  expect(written).toBe(0);
  expect(journal.pending).toBe(3);
  batch.confirm();
  await Promise.all(writes);
  expect(journal.pending).toBe(0);
});

test('a full batch does not wait, and none overtakes one that takes longer to pack', async () => {
  const { published, broker } = controlled();
  const journal = openJournal(broker, { namespace: 'n', log, maxEntries: 2 });
  const long = { ...entry('a'), reason: 'x'.repeat(400_000) };
  for (const one of [long, entry('b'), entry('c'), entry('d'), entry('e')]) void journal.write(one);
  await arrival(published, 2);
  expect(published.map(({ ids }) => ids)).toEqual([['a', 'b'], ['c', 'd'], ['e']]);
});

test('where many are written they gather, and one alone does not wait', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'performance'] });
  try {
    const { published, broker } = controlled();
    const journal = openJournal(broker, { namespace: 'n', log });
    const pass = (ms: number) => {
      vi.advanceTimersByTime(ms);
      return soon();
    };
    const write = (ids: string[], afterMs: number) => {
      for (const id of ids) void journal.write(entry(id));
      return pass(afterMs);
    };
    for (const id of ['a', 'b', 'c']) await write([id], 1);
    expect(published.map(({ ids }) => ids)).toEqual([['a'], ['b'], ['c']]);
    await write(
      Array.from({ length: 100 }, (_, n) => `d${n}`),
      1,
    );
    for (const id of ['e', 'f', 'g']) await write([id], 1);
    expect(published.slice(3).map(({ ids }) => ids.length)).toEqual([100]);
    await pass(1);
    expect(published.slice(4).map(({ ids }) => ids)).toEqual([['e', 'f', 'g']]);
  } finally {
    vi.useRealTimers();
  }
});

test('patient entries wait for each other, until one is in a hurry or there are enough', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'performance'] });
  try {
    const { published, broker } = controlled();
    const journal = openJournal(broker, { namespace: 'n', log });
    /** The sizes of the messages that are published within `ms` of these writes. */
    const sizesAfter = async (patient: boolean[], ms: number) => {
      for (const each of patient) void journal.write(entry('a'), each);
      vi.advanceTimersByTime(ms);
      await soon();
      return published.splice(0).map(({ ids }) => ids.length);
    };
    expect(await sizesAfter([true], 20)).toEqual([]);
    expect(await sizesAfter([true], 5)).toEqual([2]);
    expect(await sizesAfter([true], 5)).toEqual([]);
    expect(await sizesAfter([false, true], 1)).toEqual([3]);
    expect(await sizesAfter(Array(64).fill(true), 5)).toEqual([64]);
  } finally {
    vi.useRealTimers();
  }
});

test('a failed batch is published again until it is confirmed', async () => {
  const { published, broker } = controlled();
  const journal = openJournal(broker, { namespace: 'n', log });
  const write = journal.write(entry('a'));
  (await arrival(published, 0)).fail(new Error('stream is down'));
  const again = await arrival(published, 1);
  expect(journal.trouble).toBe('stream is down');
  expect(again.ids).toEqual(['a']);
  again.confirm();
  await write;
  expect(journal.trouble).toBeUndefined();
});

test('unconfirmed bytes are bounded: writers wait', async () => {
  const { published, broker } = controlled();
  const journal = openJournal(broker, { namespace: 'n', log, maxBytes: 100, maxEntries: 1 });
  const writes = Array.from({ length: 20 }, (_, index) => journal.write(entry(`e${index}`)));
  await turn();
  expect(published.length).toBeLessThan(5);
  for (let index = 0; index < 20; index++) (await arrival(published, index)).confirm();
  await Promise.all(writes);
  expect(published.flatMap(({ ids }) => ids).sort()).toEqual(Array.from({ length: 20 }, (_, i) => `e${i}`).sort());
});

test('closing waits for confirms, then gives up and says so', async () => {
  const { published, broker } = controlled();
  const journal = openJournal(broker, { namespace: 'n', log });
  const first = journal.write(entry('a'));
  const batch = await arrival(published, 0);
  const closing = journal.close();
  batch.confirm();
  await Promise.all([first, closing]);
  await expect(journal.write(entry('b'))).rejects.toThrow(PublishFailedError);

  const other = controlled();
  const doomed = openJournal(other.broker, { namespace: 'n', log });
  const lost = doomed.write(entry('a'));
  (await arrival(other.published, 0)).fail(new Error('gone'));
  await Promise.all([doomed.close(1), expect(lost).rejects.toThrow(/closed before.*gone/)]);
  // The platform's trouble, not the document's: what waited for it goes back to its queue.
  await expect(lost).rejects.toThrow(PublishFailedError);
});

test('a write may be awaited long after it has failed', async () => {
  const unhandled = vi.fn();
  process.on('unhandledRejection', unhandled);
  const journal = openJournal(controlled().broker, { namespace: 'n', log, maxBytes: 1 });
  const writes = [journal.write(entry('sent')), journal.write(entry('without room'))];
  await journal.close(1);
  writes.push(journal.write(entry('too late')));
  await soon();
  process.off('unhandledRejection', unhandled);
  expect(unhandled).not.toHaveBeenCalled();
  for (const write of writes) await expect(write).rejects.toThrow(PublishFailedError);
});
