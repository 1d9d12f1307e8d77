/** Findings about expressions and mappings. */
import { expect, test } from 'vitest';
import { loadFolder } from '../crds/folder.ts';
import { folderWith, integration, lint, TYPE } from './lint-test-support.ts';
import { failed, testFolder } from './test.ts';

test('an expression that cannot be parsed is shown at the position of the fault', async () => {
  const said = await lint(
    TYPE +
      integration(`  - name: erp
    system: {connectorRef: {name: erp}}
    when: |
      $count(lines) > 0
        and )
  - name: archive
    when: kind = "x" and
    system: {connectorRef: {name: erp}}
  - name: slow
    when: $match(name, /(?=a)b/)
    system: {connectorRef: {name: erp}}
`),
  );
  expect(said.map((line) => line.split(' ').slice(0, 4).join(' '))).toEqual([
    'a.yaml:27:13 Error Integration/receipt spec.destinations[0].when:',
    expect.stringMatching(/^a\.yaml:29:\d+ Error Integration\/receipt spec\.destinations\[1\]\.when:$/),
    expect.stringMatching(/^a\.yaml:32:\d+ Error Integration\/receipt spec\.destinations\[2\]\.when:$/),
  ]);
  expect(said[2]).toContain('regular expression');
});

test('a finding about an expression has its position in the file', async () => {
  const said = await lint(
    TYPE +
      integration(
        '  - name: erp\n    system: {connectorRef: {name: erp}}\n    when: |\n      $count(lines) > 0 and\n        $cuont(lines) < 9\n',
      ),
  );
  expect(said).toEqual([expect.stringMatching(/^a\.yaml:27:9 Error .*there is no function \$cuont/)]);
});

test('an unknown function fails lint, but does not take a Mapping out of force', async () => {
  const text = `apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: old}
spec:
  from: {x12: {transaction: "850"}}
  to: {x12: {transaction: "855"}}
  expression: 'legacy ? $gone(1) : {"a": 1}'
  tests: [{name: usual, input: {}, expect: {a: 1}}]
`;
  expect(await lint(text)).toContainEqual(expect.stringMatching(/ Error Mapping\/old .*there is no function \$gone/));
  // These run on the plan that the operator would make.
  const results = await testFolder(await loadFolder(folderWith(text)));
  expect(results).toMatchObject([{ tests: [{ name: 'usual' }] }]);
  expect(failed(results)).toBe(false);
});

test('a mapping that reads a column which the terms of its partner do not have', async () => {
  const said = await lint(`apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: acme}
spec:
  identifiers: [{scheme: DUNS, value: "123456789"}]
  documents:
  - documentTypeRef: {name: receipt-v1}
    csv: {fields: [{name: number}, {name: quantity, header: Menge}]}
    mappingRef: {name: receipt-from-csv}
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: receipt-from-csv}
spec:
  from: {csv: {}}
  to: {documentTypeRef: {name: receipt-v1}}
  expression: '{"receiptNumber": number, "quantity": Menge}'
---
${TYPE}`);
  expect(said).toContainEqual(
    expect.stringMatching(
      /^a\.yaml:9:18 Warning Partner\/acme .*receipt-from-csv", line 1, column 39: .*no field Menge/,
    ),
  );
});

test('a document that only a live table reads counts as read, and its CSV columns are strings whatever their type', async () => {
  const said = await lint(`
apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: prices-v1}
spec:
  name: prices
  version: 1
  json: {schema: {type: object, properties: {item: {type: string}, price: {type: number}}}}
  keys: [{name: item, expression: item}]
---
apiVersion: crossdock.dev/v1alpha1
kind: ReferenceTable
metadata: {name: prices}
spec:
  key: [item]
  events: [{documentTypeRef: {name: prices-v1}, keyExpression: item, expression: '{"price": price}'}]
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: acme}
spec:
  identifiers: [{scheme: System, system: erp, value: "1"}]
  documents:
  - documentTypeRef: {name: prices-v1}
    direction: Inbound
    csv: {fields: [{name: item}, {name: price, type: Number}]}
    mappingRef: {name: prices}
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: prices}
spec: {from: {csv: {}}, to: {documentTypeRef: {name: prices-v1}}, expression: '{"item": item, "price": price}'}
`);
  expect(said.filter((one) => !/nothing uses|has no inbound channel/.test(one))).toEqual([
    expect.stringContaining(
      'column 25: the result type expects number here, but this is always a string — convert it with $number',
    ),
  ]);
});
