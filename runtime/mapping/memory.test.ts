/** No expression exhausts the heap, which would end the process even from the worker thread. */
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

const doubled = '$d := function($t, $n) { $n = 0 ? $t : $d($t & $t, $n - 1) }; ';
const HOARDS = [
  '($l := [1..900000]; $k := [1..20].{"a": $append($l, $)}; $r := [1..9000000]; $count($r) + $count($k))',
  `(${doubled}$t := $d("€€€", 22); [1..1000].($u := $t & $; $u < $t; $u))`,
  '($l := [1..900000]; $count([1..300].{"a": $append($l, $)}))',
  '($o := $merge([1..1000].{$string($): $}); $count($spread([1..100000].$o)))',
  '$count(([1..9000000])#$i.$i)',
  `($l := [1..1000000]; $count($zip(${Array(17).fill('$l').join(', ')})))`,
];

const script = (evaluate: string) => `
  import { compileExpression, NO_CONTEXT } from './compile.ts';
  import { withRows } from './lookups.ts';
  for (const source of ${JSON.stringify([...HOARDS, '$count([1..10000000])'])}) {
    const expression = compileExpression(source, 'test');
    const work = () => expression.evaluate({}, NO_CONTEXT);
    try {
      console.log(String(await ${evaluate}));
    } catch (error) {
      console.log(error.code);
    }
  }`;

it.each([
  ['in the pipeline', 'withRows(work)'],
  ['on the command line', 'work()'],
])('%s, expressions that hoard memory fail one after another, and the next one has room', (_, evaluate) => {
  const { stdout, status } = spawnSync(process.execPath, ['--no-warnings', '-'], {
    input: script(evaluate),
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });
  expect(stdout.trim().split('\n')).toEqual([...HOARDS.map(() => 'budget.exceeded'), '10000000']);
  expect(status).toBe(0);
});
