/** The output and exit codes of `crossdock lint`. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, integration, TYPE } from '../lint-test-support.ts';

const MAIN = join(import.meta.dirname, '../main.ts');
const crossdock = (cwd: string, ...args: string[]) =>
  spawnSync(process.execPath, ['--no-warnings', MAIN, ...args], { encoding: 'utf8', cwd });

test('exits 0 and says so when nothing is wrong', () => {
  const folder = folderWith(TYPE + integration('  - {name: erp, system: {connectorRef: {name: erp}}}\n'));
  const { status, stdout, stderr } = crossdock(folder, 'lint', '.');
  expect({ status, stdout, stderr }).toEqual({
    status: 0,
    stdout: 'No problems: 3 resources in 1 file.\n',
    stderr: '',
  });
});

test('exits 0 with warnings alone', () => {
  const folder = folderWith(TYPE);
  const { status, stdout } = crossdock(folder, 'lint', '.');
  expect(stdout).toContain('a.yaml:3:12  warning  DocumentType/receipt-v1 metadata.name: ');
  expect(stdout).toContain('\n0 errors, 2 warnings: 2 resources in 1 file.\n');
  expect(status).toBe(0);
});

test('exits 1 with errors; text has file, line, column, what and how to fix, and no colours in a pipe', () => {
  const folder = folderWith(TYPE + integration('  - {name: erp, systm: {connectorRef: {name: erp}}}\n'));
  const { status, stdout } = crossdock(folder, 'lint', '.');
  expect(stdout).toContain(
    'a.yaml:23:17  error    Integration/receipt spec.destinations[0].systm: unknown field "spec.destinations[0].systm" — did you mean system?\n',
  );
  expect(stdout).not.toContain('\u001b');
  expect(status).toBe(1);
});

test('gives JSON with -o json', () => {
  const folder = folderWith(TYPE + integration('  - {name: erp, systm: {}, system: {connectorRef: {name: erp}}}\n'));
  const { status, stdout } = crossdock(folder, 'lint', 'a.yaml', '-o', 'json');
  expect(JSON.parse(stdout)).toEqual({
    resources: 3,
    errors: 1,
    warnings: 0,
    findings: [
      {
        ...{ file: 'a.yaml', line: 23, column: 17, severity: 'Error', kind: 'Integration', name: 'receipt' },
        ...{ field: 'spec.destinations[0].systm', message: 'unknown field "spec.destinations[0].systm"' },
        remedy: 'did you mean system?',
      },
    ],
  });
  expect(status).toBe(1);
});

test.for([[], ['nothing-here'], ['.', '-o', 'xml']])('exits 2 on wrong usage: %j', (args) => {
  const { status, stdout, stderr } = crossdock(folderWith(''), 'lint', ...args);
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(stderr).toMatch(/^error: /);
});
