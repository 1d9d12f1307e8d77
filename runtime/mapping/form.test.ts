/** A result has the same form whichever thread produces it, and a large one is not produced on the main thread. */
import { expect, it } from 'vitest';
import { slowness } from '../../test/support/cpu.ts';
import { compileBounded, compileExpression, NO_CONTEXT } from './compile.ts';
import { withRows } from './lookups.ts';
import type { Form } from './mapping.ts';

const evaluate = (source: string, form: Form) => {
  const expression = compileExpression(source, 'Mapping orders');
  return withRows(() => expression.evaluate({}, { tables: {}, form }));
};
const slowly = (source: string) => `($sum([1..100000].($ * 2)); ${source})`;

/** 900,000 values from a few thousand steps. */
const MANY_VALUES = '($l := [1..1000].{"a": $, "b": "x"}; [1..300].{"l": $l})';
const MANY_BYTES = '($t := $pad("", 100000, "x"); [1..150].$t)';

const schema = { properties: { lines: { type: 'array' }, total: { type: 'number' } } };
const ORDER = '{"total": "1.50", "lines": {"text": "Größe \\ud800", "f": $sum, "all": [1, $sum]}, "__proto__": 1}';

it.each([
  [{ schema }, '{"total":1.5,"lines":[{"text":"Größe \\ud800","all":[1,null]}],"__proto__":1}'],
  [{ schema, sorted: true }, '{"__proto__":1,"lines":[{"all":[1,null],"text":"Größe \\ud800"}],"total":1.5}'],
])('gives the same value and the same bytes on both threads: %j', async (form, json) => {
  for (const source of [ORDER, slowly(ORDER)]) {
    const value = await evaluate(source, form);
    expect(value).toStrictEqual(JSON.parse(json));
    expect(JSON.stringify(value)).toBe(json);
    expect(await evaluate(source, { ...form, bytes: true })).toStrictEqual(Buffer.from(json));
  }
});

it.each(['missing', '$sum'])('gives no value and no bytes for %s on both threads', async (nothing) => {
  for (const source of [nothing, slowly(nothing)])
    expect(await evaluate(source, { schema: { type: 'array' }, bytes: true })).toBeUndefined();
});

it.each([
  ['{"price": 1 / 0}', 'Mapping orders: The result is Infinity at /price'],
  [
    '($l := [1..1000]; [1..1001].{"l": $l})',
    'Mapping orders: The result is too large: it has more than 1000004 values',
  ],
])('names the owner of an expression whose result is refused: %s', async (refused, message) => {
  for (const source of [refused, slowly(refused)])
    await expect(async () => evaluate(source, {})).rejects.toThrow(message);
});

it.each([MANY_VALUES, MANY_BYTES])(
  'leaves the large result of a cheap expression to the worker: %s',
  async (source) => {
    const expression = compileBounded(source, 'a test');
    const value = withRows(() => expression.evaluate({}, NO_CONTEXT));
    expect(value).toBeInstanceOf(Promise);
    expect(JSON.stringify(await value) === JSON.stringify(expression.evaluate({}, NO_CONTEXT))).toBe(true);
    expect(expression.takesLong()).toBe(true);
  },
);

it('spends little time of the main thread on the bytes of a large result', async () => {
  await evaluate(slowly('1'), {});
  const before = process.threadCpuUsage();
  const bytes = (await evaluate(slowly(MANY_VALUES), { bytes: true })) as Buffer;
  const { user, system } = process.threadCpuUsage(before);
  expect(bytes.length).toBeGreaterThan(5_000_000);
  expect((user + system) / 1_000 / slowness()).toBeLessThan(50);
});
