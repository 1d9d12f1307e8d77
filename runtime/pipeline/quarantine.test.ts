import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Quarantine } from './quarantine.ts';

const returned = (messageId: string, deliveryCount = 2) => ({
  queue: 'q',
  messageId,
  deliveryCount,
  body: Buffer.alloc(0),
});
function store() {
  const begun = new Map<string, number>();
  return {
    begun,
    beginFirst: async (message: string) => !begun.has(message) && Boolean(begun.set(message, 1)),
    begin: async (message: string) => {
      const count = (begun.get(message) ?? 0) + 1;
      begun.set(message, count);
      return count;
    },
    end: async (message: string) => void begun.delete(message),
  };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('starts redelivered messages together if no earlier start is unfinished, and records them until they end', async () => {
  const attempts = store();
  const quarantine = new Quarantine(attempts);
  const answer = Promise.withResolvers<void>();
  const work = vi.fn(() => answer.promise);
  const all = ['a', 'b', 'c'].map((name) => quarantine.take(returned(name), work));
  await vi.advanceTimersByTimeAsync(0);
  expect(work).toHaveBeenCalledTimes(3);
  await vi.advanceTimersByTimeAsync(60_000);
  expect([...attempts.begun.values()]).toEqual([1, 1, 1]);
  answer.resolve();
  await Promise.all(all);
  expect(attempts.begun.size).toBe(0);
});

it('starts suspects one after another, and others at once', async () => {
  const attempts = store();
  attempts.begun.set('q slow', 1).set('q next', 1);
  const quarantine = new Quarantine(attempts);
  const first = Promise.withResolvers<string>();
  const begun: string[] = [];
  const take = (name: string, count: number, work = async () => name) =>
    quarantine.take(returned(name, count), () => {
      begun.push(name);
      return work();
    });
  const all = [take('slow', 2, () => first.promise), take('next', 7), take('new', 0)];
  await vi.advanceTimersByTimeAsync(200);
  expect(begun).toEqual(['new', 'slow']);
  // Waiting is not a start, so a crash now would not count against it.
  expect(attempts.begun.get('q next')).toBe(1);
  // What takes its time lets the next one start, but stays on record, because it may still end the process.
  await vi.advanceTimersByTimeAsync(100);
  expect(begun).toEqual(['new', 'slow', 'next']);
  expect([...attempts.begun]).toEqual([['q slow', 2]]);
  first.resolve('slow');
  expect(await Promise.all(all)).toEqual(['slow', 'next', 'new']);
  expect(attempts.begun.size).toBe(0);
});

it('does not begin again what never got through, until it is replayed', async () => {
  const attempts = store();
  attempts.begun.set('q poison', 3).set('q poison turn', 2);
  const quarantine = new Quarantine(attempts);
  const work = vi.fn(async () => 'done');
  await expect(quarantine.take(returned('poison'), work)).rejects.toMatchObject({ code: 'runtime.ended' });
  expect(work).not.toHaveBeenCalled();
  expect(await quarantine.take(returned('poison'), work)).toBe('done');
});

/**
 * Restarts a runtime until all messages have ended. Each takes the given time in ms, after which `poison` crashes the
 * runtime. The others already have `ahead` unfinished starts.
 */
async function outlive(times: Record<string, number>, ahead: number) {
  const attempts = store();
  const names = Object.keys(times);
  for (const name of names) if (ahead > 0 && name !== 'poison') attempts.begun.set(`q ${name}`, ahead);
  const ended = new Set<string>();
  const refused: string[] = [];
  let crashes = 0;
  const crash = () => {
    crashes += 1;
    vi.clearAllTimers();
  };
  while (ended.size < names.length && crashes < 20) {
    const quarantine = new Quarantine(attempts);
    for (const name of names.filter((name) => !ended.has(name))) {
      const work = () => new Promise<void>((resolve) => setTimeout(name === 'poison' ? crash : resolve, times[name]));
      void Promise.resolve(quarantine.take(returned(name), work))
        .catch(() => refused.push(name))
        .then(() => ended.add(name));
    }
    await vi.advanceTimersByTimeAsync(3_600_000);
  }
  return { refused, crashes };
}

it.each([
  [1, 3],
  [300, 4],
  [600, 4],
  [20_000, 4],
  [100_000, 8],
])('refuses only the message that crashes the process %i ms after its start, within %i crashes', async (ms, most) => {
  for (const slow of [100, 1_000, 30_000])
    for (const ahead of [0, 1, 2]) {
      const { refused, crashes } = await outlive({ a: slow, b: slow, poison: ms, c: slow, d: slow, e: slow }, ahead);
      expect({ slow, ahead, refused }).toEqual({ slow, ahead, refused: ['poison'] });
      expect(crashes).toBeLessThanOrEqual(most);
    }
});

it('rejects as the work does, and goes on with the next', async () => {
  const quarantine = new Quarantine(store());
  await expect(quarantine.take(returned('a'), () => Promise.reject(new Error('no')))).rejects.toThrow('no');
  expect(await quarantine.take(returned('b'), async () => 1)).toBe(1);
});

it('works on while PostgreSQL is away, or does not answer', async () => {
  const away = new Quarantine({
    beginFirst: () => Promise.reject(new Error('away')),
    begin: () => Promise.reject(new Error('away')),
    end: () => Promise.reject(new Error('away')),
  });
  expect(await away.take(returned('a'), async () => 1)).toBe(1);
  const never = new Promise<never>(() => {});
  const silent = new Quarantine({ beginFirst: () => never, begin: () => never, end: () => never });
  const done = silent.take(returned('a'), async () => 1);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await done).toBe(1);
});

it('waits only once for a PostgreSQL that hangs, however many messages take turns', async () => {
  const never = () => new Promise<never>(() => {});
  const quarantine = new Quarantine({ beginFirst: never, begin: never, end: never });
  const work = vi.fn();
  for (const name of ['a', 'b', 'c']) void quarantine.take(returned(name), work);
  await vi.advanceTimersByTimeAsync(2_500);
  expect(work).toHaveBeenCalledTimes(3);
});
