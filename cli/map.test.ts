import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '..');
const COMMAND = ['--no-warnings', join(ROOT, 'cli/main.ts')];
const crossdock = (args: string[], input = '') =>
  spawnSync(process.execPath, [...COMMAND, ...args], {
    encoding: 'utf8',
    input,
    env: { ...process.env, NO_COLOR: '1' },
  });

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'crossdock-map-'));
});
afterEach(() => rmSync(root, { recursive: true }));

describe('crossdock map eval', () => {
  it('answers a batch line by line, in order', () => {
    const requests = [
      { expression: 'a + 1', input: { a: 1 } },
      { expression: 'missing', input: {} },
      { expression: '$x & y', input: { y: 'b' }, bindings: { x: 'a' } },
      { expression: '$eval("1 + 1")' },
      { expression: '1 + "a"' },
      { expression: '(1' },
      { expression: '($f := function($n) { $f($n + 1) }; $f(0))' },
      { expression: '[1..3].{"n": $}' },
      { expression: 1 },
    ].map((request) => JSON.stringify(request));
    const { stdout, status } = crossdock(['map', 'eval', '--batch'], [...requests, 'nonsense', ''].join('\n'));
    expect(status).toBe(0);
    const answers = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(answers).toEqual([
      { value: 2 },
      {},
      { value: 'ab' },
      { value: 2 },
      { error: { code: 'T2002', message: expect.any(String), position: 3 } },
      { error: { code: 'S0203', message: expect.any(String), position: 2 } },
      { error: expect.objectContaining({ code: 'D1012' }) },
      { value: [{ n: 1 }, { n: 2 }, { n: 3 }] },
      { error: expect.objectContaining({ code: 'request.invalid' }) },
      { error: expect.objectContaining({ code: 'request.invalid' }) },
    ]);
  });

  it('answers with an error if a result is too large to write, and goes on', () => {
    const doubled = '$d := function($t, $n) { $n = 0 ? $t : $d($t & $t, $n - 1) }';
    const lines = [
      JSON.stringify({ expression: `(${doubled}; $t := $d("\\u0001", 22); [1..4].$t)` }),
      JSON.stringify({ expression: '($l := [1..1000]; [1..3000].{"l": $l})' }),
      `{"expression": "$", "input": ${'['.repeat(50_000)}${']'.repeat(50_000)}}`,
      JSON.stringify({ expression: '1' }),
    ];
    const { stdout, status } = crossdock(['map', 'eval', '--batch'], lines.join('\n'));
    expect(status).toBe(0);
    const answers = stdout.trim().split('\n');
    const error = { code: 'budget.exceeded', message: expect.stringContaining('too large') };
    expect(answers.map((line) => JSON.parse(line))).toEqual([{ error }, { error }, { error }, { value: 1 }]);
  });

  it('does not indent a deeply nested result, which could take gigabytes', () => {
    const { stdout } = crossdock(['map', 'eval', '$reduce([1..100], function($a, $b) { {"x": $a} }, 1)']);
    expect(stdout).toBe(`${'{"x":'.repeat(100)}1${'}'.repeat(100)}\n`);
  });

  it('does not end a request at a Unicode line separator inside a string', () => {
    const request = JSON.stringify({ expression: 'a', input: { a: 'x\u2028y' } });
    const { stdout } = crossdock(['map', 'eval', '--batch'], `${request}\n`);
    expect(stdout).toBe('{"value":"x\u2028y"}\n');
  });

  it('streams: an answer comes before the next request is there', async () => {
    const child = spawn(process.execPath, [...COMMAND, 'map', 'eval', '--batch'], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    try {
      const answers = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
      for (const n of [1, 2]) {
        child.stdin.write(`${JSON.stringify({ expression: 'n * 2', input: { n } })}\n`);
        expect(JSON.parse((await answers.next()).value as string)).toEqual({ value: n * 2 });
      }
    } finally {
      child.kill();
    }
  });

  it('evaluates one expression', () => {
    expect(crossdock(['map', 'eval', 'a.b', '--input', '-'], '{"a": {"b": [1]}}')).toMatchObject({
      status: 0,
      stdout: '[\n  1\n]\n',
    });
    expect(crossdock(['map', 'eval', 'sscc', '--input', '-'], '\ufeff{"sscc": 340123450000000017}').stdout).toBe(
      '"340123450000000017"\n',
    );
    expect(crossdock(['map', 'eval', 'a', '--input', '-'], '{\n"a": 1,}')).toMatchObject({
      status: 2,
      stderr: 'error: -:2: "}" where a key in double quotes is expected\n',
    });
    expect(crossdock(['map', 'eval', '1 +\n1 - "a"'])).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/^error: line 2, column 4: The right side of .*\$decimalAdd.* \(T2002\)$/m),
    });
    expect(crossdock(['map', 'eval', 'l.(q * 2)', '--input', '-'], '{"l": [{"q": 1}, {"q": "x"}]}').stderr).toMatch(
      /^error: line 1, column 7: at \/l\/1: The left side/m,
    );
    expect(crossdock(['map', 'eval', '$sumn([1])']).stderr).toContain(
      'there is no function $sumn — did you mean $sum?',
    );
    expect(crossdock(['map', 'eval', '$match("a", /(?=a)/)']).stderr.match(/line 1, column/g)).toHaveLength(1);
    expect(crossdock(['map', 'eval'])).toMatchObject({ status: 2 });
  });

  it('asks the ReferenceTables of a folder', () => {
    writeFileSync(join(root, 'a.yaml'), MAPPING);
    const ask = (...more: string[]) => crossdock(['map', 'eval', '$reference("items", 7).gtin', ...more]);
    expect(ask('--tables', root)).toMatchObject({ status: 0, stdout: '"4006381333931"\n' });
    expect(ask()).toMatchObject({ status: 1, stderr: expect.stringContaining('with --tables') });
    writeFileSync(join(root, 'a.yaml'), MAPPING.replace('key: [sku]', 'key: [no]'));
    expect(ask('--tables', root)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('ReferenceTable items: '),
    });
    expect(ask('--tables', join(root, 'nowhere')).status).toBe(2);
  });
});

const MAPPING = `apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: receipt-v1}
spec:
  name: receipt
  version: 1
  json:
    schema:
      type: object
      properties: {lines: {type: array, items: {type: object}}}
  keys: [{name: receipt, expression: receiptNumber}]
---
apiVersion: crossdock.dev/v1alpha1
kind: ReferenceTable
metadata: {name: items}
spec: {key: [sku], inline: {rows: [{sku: "7", gtin: "4006381333931"}]}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: receipt}
spec:
  from: {documentTypeRef: {name: receipt-v1}}
  to: {documentTypeRef: {name: receipt-v1}}
  expression: '{"lines": lines.{"gtin": $reference("items", sku).gtin}}'
  tests:
    - {name: one line stays a list, input: {lines: [{sku: 7}]}, expect: {lines: [{gtin: "4006381333931"}]}}
    - {name: unknown item, input: {lines: [{sku: 8}]}, expectError: ReferenceDataMissing}
`;

describe('crossdock test', () => {
  it('runs the tests of all Mappings', () => {
    writeFileSync(join(root, 'a.yaml'), MAPPING);
    const { status, stdout } = crossdock(['test', root, '--junit', join(root, 'junit.xml')]);
    expect(stdout).toContain('✓ one line stays a list');
    expect(stdout).toContain('2 tests of 1 Mapping: all passed');
    expect(status).toBe(0);
    expect(readFileSync(join(root, 'junit.xml'), 'utf8')).toContain(
      '<testsuite name="receipt" file="a.yaml" tests="2" failures="0" errors="0">',
    );
  });

  it('says which branches of the expression no test takes', () => {
    const expression = 'expression: \'{"lines": lines[sku != "8"].{"kind": sku = "7" ? "seven" : "other"}}\'';
    const tests = 'tests: [{name: seven, input: {lines: [{sku: "7"}]}, expect: {lines: [{kind: seven}]}}]';
    writeFileSync(join(root, 'a.yaml'), MAPPING.replace(/expression: '.*/s, `${expression}\n  ${tests}\n`));
    const { status, stdout } = crossdock(['test', root, '--junit', join(root, 'junit.xml')]);
    expect(stdout).toContain('2 of 4 branches taken');
    expect(stdout).toContain('! line 1, column 23: no test in which […] leaves something out');
    expect(stdout).toContain('! line 1, column 49: no test in which ? is false');
    expect(status).toBe(0);
    const junit = readFileSync(join(root, 'junit.xml'), 'utf8');
    expect(junit).toContain('<property name="coverage.taken" value="2"/>');
    expect(junit).toContain(
      '<property name="coverage.untaken" value="line 1, column 49: no test in which ? is false"/>',
    );
  });

  it('says what failed, and exits with 1', () => {
    writeFileSync(
      join(root, 'a.yaml'),
      MAPPING.replace('expect: {lines: [{gtin: "4006381333931"}]}', 'expect: {lines: [{gtin: "<1>"}]}'),
    );
    const { status, stdout } = crossdock(['test', root, '--junit', join(root, 'junit.xml')]);
    expect(stdout).toContain('✗ one line stays a list\n      at /lines/0/gtin: expected "<1>", got "4006381333931"');
    expect(status).toBe(1);
    expect(readFileSync(join(root, 'junit.xml'), 'utf8')).toContain(
      '<failure message="at /lines/0/gtin: expected &#34;&#60;1&#62;&#34;',
    );
  });

  it('says what cannot be run', () => {
    writeFileSync(join(root, 'a.yaml'), MAPPING.replace('lines.{"gtin"', 'lines.{"gtin'));
    const { status, stdout } = crossdock(['test', root]);
    expect(stdout).toMatch(/✗ spec\.expression: .*\n/);
    expect(stdout).toContain('1 not runnable');
    expect(status).toBe(1);
    expect(crossdock(['test', join(root, 'nowhere')]).status).toBe(2);
  });
});
