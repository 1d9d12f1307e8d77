/** Expressions that take long are evaluated by another thread, and give what they give here. */
import { EventEmitter } from 'node:events';
import { Worker } from 'node:worker_threads';
import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { start, watch } from './apart.ts';
import { compileExpression, evaluatorOf, NO_CONTEXT } from './compile.ts';
import { giveUp, withRows } from './lookups.ts';
import type { MappingContext, Table } from './mapping.ts';
import { tableOf } from './tables.ts';

/** More than a slice, whatever the machine. */
const LONG = '$sum([1..100000].($ * 2))';
const long = (source: string) => `(${LONG}; ${source})`;
const ENDLESS = '($f := function($x) { $f($x + 1) }; $f(0))';

const evaluate = (source: string, input: unknown = {}, context = NO_CONTEXT) => {
  const expression = compileExpression(source, 'a test');
  return withRows(() => expression.evaluate(input, context));
};

it('gives what it gives here, and leaves this thread to others', async () => {
  const before = { here: process.threadCpuUsage(), all: process.cpuUsage() };
  const value = evaluate(
    '{"sum": $sum([1..1500000].($ * 2)), "of": $partner & no}',
    { no: 7 },
    { tables: {}, bindings: { partner: 'acme' } },
  );
  let turns = 0;
  const turning = setInterval(() => turns++, 1);
  expect(await value).toEqual({ sum: 2_250_001_500_000, of: 'acme7' });
  clearInterval(turning);
  const [here, all] = [process.threadCpuUsage(before.here), process.cpuUsage(before.all)];
  expect(here.user + here.system).toBeLessThan((all.user + all.system) / 2);
  expect(turns).toBeGreaterThan(10);
});

it('ends what does not end, with its place, and what is too large; others go on', async () => {
  const [endless, large, sound] = await Promise.allSettled([
    evaluate(ENDLESS),
    evaluate('$map([1..9000000], function($v) { {"a": $v, "b": $string($v)} })'),
    evaluate(long('"sound"')),
  ]);
  const exceeded = { status: 'rejected', reason: { class: 'MappingFailed', code: 'budget.exceeded' } };
  expect(endless).toMatchObject(exceeded);
  expect(endless).toMatchObject({ reason: { message: expect.stringContaining('a test, line 1, column') } });
  expect(large).toMatchObject(exceeded);
  expect(sound).toEqual({ status: 'fulfilled', value: 'sound' });
});

it('a thread that does not end by its own budget is noticed', async () => {
  const worker = new Worker('for (;;);', { eval: true });
  const { signal, stop } = watch(worker);
  await new Promise((resolve) => signal.addEventListener('abort', resolve));
  expect(signal.reason.message).toMatch(/^more than \d+ ms of CPU time$/);
  stop();
  await worker.terminate();
});

it('a thread that takes long to start is waited for', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const notRunning = Object.assign(new Error('Worker instance not running'), { code: 'ERR_WORKER_NOT_RUNNING' });
  const usages = [notRunning, notRunning, { user: 1, system: 0 }, { user: 1, system: 0 }];
  const cpuUsage = async () => {
    const next = usages.shift()!;
    if (next instanceof Error) throw next;
    return next;
  };
  const { signal, stop } = watch(Object.assign(new EventEmitter(), { cpuUsage }) as unknown as Worker);
  await vi.advanceTimersByTimeAsync(4_500);
  stop();
  expect(usages).toEqual([]);
  expect(signal.aborted).toBe(false);
});

it('the end of a thread that nobody listens to any more is not that of this process', async () => {
  const worker = start();
  worker.emit('error', new Error('Worker terminated due to reaching memory limit'));
  await worker.terminate();
});

it('lets timers run between receiving a result and working with it', async () => {
  let turned = false;
  const emit = vi.spyOn(Worker.prototype, 'emit').mockImplementation(function (this: Worker, ...event) {
    if (event[0] === 'message') {
      setTimeout(() => {
        turned = true;
      });
      // Receiving a large result takes so long that the timer is due.
      for (const due = performance.now() + 3; performance.now() < due; );
    }
    return EventEmitter.prototype.emit.apply(this, event);
  });
  onTestFinished(() => emit.mockRestore());
  const expression = compileExpression(LONG, 'a test');
  expect(await withRows(() => expression.evaluate({}, NO_CONTEXT) && turned)).toBe(true);
});

it('expressions take turns', async () => {
  const order: string[] = [];
  const begin = (name: string) => {
    const expression = compileExpression(long(`"${name}"`), name);
    return () => Promise.resolve(withRows(() => expression.evaluate({}, NO_CONTEXT))).then(() => order.push(name));
  };
  const [busy, quiet] = [begin('busy'), begin('quiet')];
  await Promise.all([...Array.from({ length: 5 }, busy), quiet()]);
  expect(order.indexOf('quiet')).toBeLessThan(3);
});

it('what was cheap there is evaluated here again', async () => {
  const expression = compileExpression('$sum([1..n].($ * 2))', 'a test');
  const sum = (n: number) => withRows(() => expression.evaluate({ n }, NO_CONTEXT));
  expect(await sum(1)).toBe(2);
  expect(await sum(100_000)).toBe(10_000_100_000);
  const next = sum(2);
  expect(next).toBeInstanceOf(Promise);
  expect(await next).toBe(6);
  expect(sum(3)).toBe(12);
});

const rows = Array.from({ length: 6 }, (_, i) => ({ id: String(i), next: String((i * 3) % 6), group: i % 4 }));
const tables = { near: tableOf({ part: 'table', name: 'near', key: ['id'], rows }) };

it('looks rows up in the tables of this thread', async () => {
  const part = fc.oneof(
    fc.constantFrom('0', '3', '9').map((id) => `$reference("near", $reference("near", "${id}").next).group`),
    fc.constantFrom('0', '3', '9').map((id) => `$reference("near", "${id}", {"group": "none"}).group`),
    fc.constantFrom(0, 2, 7).map((group) => `$reference("near", {"group": ${group}}).id`),
    fc.constantFrom('$reference("near", ["1", "2"])', '$reference("far", "1")', '$reference("near", missing)'),
  );
  const context: MappingContext = { tables };
  await fc.assert(
    fc.asyncProperty(fc.array(part, { minLength: 1, maxLength: 4 }), async (parts) => {
      const source = long(`[${parts.join(', ')}]`);
      const here = await outcomeOf(() => evaluatorOf(source, 'a test')({}, context, undefined));
      expect(await outcomeOf(() => evaluate(source, {}, context))).toEqual(here);
    }),
    { numRuns: 20 },
  );
});

async function outcomeOf(evaluation: () => unknown): Promise<unknown> {
  try {
    return JSON.parse(JSON.stringify(await evaluation()));
  } catch (error) {
    const { class: errorClass, code, message, waitsFor, violations } = error as Record<string, unknown>;
    return { errorClass, code, message, waitsFor, violations };
  }
}

it('a table that cannot be asked ends it with its own error, and the next one goes on', async () => {
  const away = new Error('away');
  const table: Table = { name: 'near', key: ['id'], get: () => giveUp(away), find: () => [] };
  const [asking, other] = [
    evaluate(long('$reference("near", "1")'), {}, { tables: { near: table } }),
    evaluate(long('1')),
  ];
  await expect(asking).rejects.toBe(away);
  expect(await other).toBe(1);
});

it('a look-up by columns finds the row of its date, here and there', async () => {
  const rows = [
    { sku: 'old', gtin: '1', until: '2020-12-31' },
    { sku: 'new', gtin: '1', since: '2021-01-01' },
  ];
  const items = tableOf({ part: 'table', name: 'items', key: ['sku'], validity: { from: 'since', to: 'until' }, rows });
  const source = '[$referenceAt("items", {"gtin": "1"}, "2020-06-01").sku, $reference("items", {"gtin": "1"}).sku]';
  for (const each of [source, long(source)])
    expect(await evaluate(each, {}, { tables: { items } })).toEqual(['old', 'new']);
});
