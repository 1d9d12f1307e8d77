/** Where findings are reported, and that each fault is reported only once. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadFolder } from '../crds/folder.ts';
import { lintFolder } from './lint.ts';
import { integration, lint, TYPE } from './lint-test-support.ts';

const INVALID = join(import.meta.dirname, '../examples/invalid');

test('a valid folder has no findings', async () => {
  expect(await lint(TYPE + integration('  - {name: erp, system: {connectorRef: {name: erp}}}\n'))).toEqual([]);
});

test('a dangling reference is reported at its position, with the closest name', async () => {
  const said = await lint(TYPE + integration('  - name: erp\n    system:\n      connectorRef: {name: erq}\n'));
  expect(said).toHaveLength(2);
  expect(said[0]).toMatch(/^a\.yaml:13:12 Warning Connector\/erp metadata\.name: nothing uses this Connector/);
  expect(said[1]).toMatch(
    /^a\.yaml:25:22 Error Integration\/receipt spec\.destinations\[0\]\.system\.connectorRef\.name: .*"erq".*did you mean "?erp/,
  );
});

test('a field that fails validation gets no further findings from translation', async () => {
  const said = await lint(TYPE + integration('  - {name: erp}\n'));
  expect(said.filter((line) => line.includes('Integration/receipt'))).toEqual([
    'a.yaml:23:5 Error Integration/receipt spec.destinations[0]: a destination needs exactly one of system, partner — ',
  ]);
});

test('a fault is reported where it is, not at every resource that references it', async () => {
  const sound = TYPE + integration('  - {name: erp, system: {connectorRef: {name: erp}}}\n');
  expect(await lint(sound.replace('{type: object}', '{type: list}'))).toEqual([
    expect.stringMatching(/^a\.yaml:7:\d+ Error DocumentType\/receipt-v1 spec\.json\.schema\.type: /),
  ]);
});

test('references are not reported as missing while a YAML document cannot be read', async () => {
  const sound = TYPE + integration('  - {name: erp, system: {connectorRef: {name: erp}}}\n');
  expect(await lint(sound.replace('  http:', '\thttp:'))).toEqual([
    expect.stringMatching(/^a\.yaml:15:1 Error .*not valid YAML: Tabs are not allowed/),
  ]);
});

test('a malformed resource causes no errors in the resources that reference it', async () => {
  const process = `---
apiVersion: crossdock.dev/v1alpha1
kind: BusinessProcess
metadata: {name: receiving}
spec:
  keyName: receipt
  documents: [{documentTypeRef: {name: receipt-v1}}]
  milestones: [{name: Posted, delivered: {integrationRef: {name: receipt}, destination: erp}}]
`;
  const sound = TYPE + integration('  - {name: erp, system: {connectorRef: {name: erp}}}\n') + process;
  const errors = (said: string[]) => said.filter((line) => line.includes(' Error '));
  expect(errors(await lint(sound))).toEqual([]);
  const wrong = sound.replace(
    '{http: {path: /receipts}, documentTypeRef: {name: receipt-v1}}',
    '{events: {documentTypeRefs: {name: receipt-v1}}}',
  );
  expect(errors(await lint(wrong))).toEqual([
    expect.stringMatching(/ Integration\/receipt spec\.source\.events\.documentTypeRefs: .*write it as a list/),
  ]);
});

test('a broken Partner causes no findings in other resources', async () => {
  const partner = (value: string) => `apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: acme}
spec:
  identifiers: [{scheme: System, system: erp, value: "1"}]
  calendar: {timeZone: ${value}, workingHours: [{days: [Mon], from: "08:00", to: "17:00"}]}
  documents: [{documentTypeRef: {name: receipt-v1}}]
---
`;
  const flow = integration(
    '  - {name: a, partner: {identifier: {scheme: System, system: erp}, expression: receiptNumber}}\n',
  );
  const said = await lint(TYPE + partner('CET+1') + flow);
  expect(said.filter((line) => line.includes('Integration/'))).toEqual([]);
  expect(said.join()).toContain('there is no time zone "CET+1"');
});

test.each([
  ['\tspec: {}', 'indent with spaces'],
  ['spec: {a: b: "c"}', 'colons or braces in single quotes'],
])('%j: %s', async (line, remedy) => {
  expect(await lint(`kind: Mapping\n${line}\n`)).toContainEqual(expect.stringContaining(remedy));
});

describe('invalid examples', () => {
  const files = readdirSync(INVALID).filter((file) => file.endsWith('.yaml'));
  test.for(files)('%s', async (file) => {
    const text = readFileSync(join(INVALID, file), 'utf8');
    const expected = /^# expect: (.+)\n/.exec(text)?.[1] as string;
    const errors = lintFolder(await loadFolder(join(INVALID, file))).filter(({ severity }) => severity === 'Error');
    // Lint cannot see changes, so an example of an invalid change is reported as a duplicate.
    const wanted = /^---$/m.test(text) ? 'declared twice' : expected;
    expect(errors.map(({ field, message }) => `${field}: ${message}`).join('\n')).toContain(wanted);
    for (const { line, column } of errors) expect(Math.min(line, column)).toBeGreaterThan(0);
  });
});
