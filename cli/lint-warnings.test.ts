/** Warnings about resources that are valid but unlikely to work as intended. */
import { expect, test } from 'vitest';
import { pairOf } from '../runtime/connectors/as2/test-support.ts';
import { integration, lint, TYPE } from './lint-test-support.ts';

const as2Until = (days: number): string => {
  const { certificateText } = pairOf('acme', { to: days });
  const as2 = { from: 'US', to: 'ACME', secretRef: { name: 'as2' }, certificates: [certificateText] };
  return JSON.stringify({
    apiVersion: 'crossdock.dev/v1alpha1',
    kind: 'Connector',
    metadata: { name: 'acme' },
    spec: { as2 },
  });
};

test.each([
  [-0.5, "the partner's certificate expired on"],
  [29, "the partner's certificate expires on"],
  [31, undefined],
])("a partner's certificate that expires in %s days: %s", async (days, said) => {
  const found = (await lint(as2Until(days))).filter((line) => line.includes('spec.as2.certificates'));
  expect(found).toEqual(
    said === undefined ? [] : [expect.stringContaining(`Warning Connector/acme spec.as2.certificates: ${said}`)],
  );
});

const UNREVISED = TYPE.replace(/ {2}revision: .*\n/, '');

test.each([
  ['a system that is posted to', '{name: erp, system: {connectorRef: {name: erp}}}', ['Integration "receipt"']],
  ['a PUT, which may be repeated', '{name: erp, system: {connectorRef: {name: erp}, http: {method: PUT}}}', []],
  [
    'a system that reports duplicates',
    '{name: erp, system: {connectorRef: {name: erp}}, outcomes: [{when: status = 409, result: Delivered}]}',
    [],
  ],
])('a type without revision, whose documents go to %s', async (_, destination, named) => {
  const said = await lint(UNREVISED + integration(`  - ${destination}\n`));
  expect(said).toEqual(
    named.map((name) =>
      expect.stringMatching(`Warning DocumentType/receipt-v1 spec: no revision is set, .*${name} — `),
    ),
  );
});

test('a path with a placeholder, which nothing fills', async () => {
  const said = await lint(
    TYPE + integration('  - {name: erp, system: {connectorRef: {name: erp}, http: {path: "/receipts/{number}"}}}\n'),
  );
  expect(said).toEqual([
    expect.stringMatching(
      / Warning .*\.http\.path: \{number\} is not substituted here and is sent literally — write a pathExpression: '"\/receipts\/" & number'$/,
    ),
  ]);
});

test('rows that do not match the type need a mapping; a broken channel is not reported as missing', async () => {
  const partner = (interval: string, fields: string) => `apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: acme}
spec:
  identifiers: [{scheme: DUNS, value: "123456789"}]
  channel: {connectorRef: {name: mailbox}}
  documents: [{documentTypeRef: {name: receipt-v1}, csv: {fields: [${fields}]}}]
---
apiVersion: crossdock.dev/v1alpha1
kind: Connector
metadata: {name: mailbox}
spec: {directory: {inbound: in, pollInterval: ${interval}}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Integration
metadata: {name: receipt}
spec:
  source: {partners: {documentTypeRefs: [{name: receipt-v1}]}}
  destinations: [{name: erp, system: {connectorRef: {name: erp}}}]
---
${TYPE.replace('{type: object}', '{type: object, required: [receiptNumber]}')}`;
  expect(await lint(partner('1s', '{name: receiptNumber}'))).toEqual([]);
  expect(await lint(partner('1s', '{name: number}'))).toEqual([
    expect.stringMatching(/^a\.yaml:7:15 Warning Partner\/acme .* requires receiptNumber, which its CSV does not have/),
  ]);
  expect(await lint(partner('1', '{name: receiptNumber}'))).toEqual([
    expect.stringMatching(/ Error Connector\/mailbox spec\.directory\.pollInterval: /),
  ]);
});
