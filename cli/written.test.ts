import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { loadFolder } from '../crds/folder.ts';
import { lintFolder } from './lint.ts';
import { testFolder } from './test.ts';

const resource = (kind: string, name: string, spec: object) => ({
  ...{ apiVersion: 'crossdock.dev/v1alpha1', kind },
  ...{ metadata: { name }, spec },
});
const ORDER = { documentTypeRef: { name: 'order-v1' } };
const mapping = (to: object, expression: string, more: object = {}) =>
  resource('Mapping', 'out', {
    ...{ from: ORDER, to, expression },
    tests: [{ name: 'it', input: { number: '4500012345' }, expect: {}, ...more }],
  });
const documents = (form: object) => [{ ...ORDER, ...form, mappingRef: { name: 'out' } }];
const partner = (name: string, spec: object) =>
  resource('Partner', name, {
    identifiers: [{ scheme: 'System', system: 'erp', value: name }],
    channel: { connectorRef: { name: 'box' } },
    ...spec,
  });
const receiving = (name: string, form: object) => partner(name, { documents: documents(form) });

function folderOf(...resources: object[]) {
  const path = mkdtempSync(join(tmpdir(), 'crossdock-written-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  const all = [
    resource('DocumentType', 'order-v1', { name: 'order', version: 1, json: { schema: { type: 'object' } } }),
    resource('Connector', 'box', { directory: { outbound: 'out' } }),
    ...resources,
  ];
  writeFileSync(join(path, 'all.yaml'), all.map((one) => JSON.stringify(one)).join('\n---\n'));
  return loadFolder(path);
}

const CSV = { csv: { fields: [{ name: 'order', presence: 'Required' }, { name: 'note' }] } };
const fixed = (length: number) => ({ fixed: { fields: [{ name: 'order', start: 1, length }] } });

describe('crossdock test', () => {
  async function refused(...resources: object[]) {
    const [result] = await testFolder(await folderOf(...resources));
    expect(result!.tests[0]!.failure).toBe(undefined);
    return result!.tests[0]!.refused;
  }

  test.each([
    [CSV, '{"order": number}', undefined],
    [CSV, '{"note": number}', 'not valid CSV for Partner acme: order is missing (at /order)'],
    [
      CSV,
      '{"order": number, "text": "x"}',
      'not valid CSV for Partner acme: text would not be written, because the terms declare only order, note: rename it in the Mapping, or leave it out (at /text)',
    ],
    [fixed(10), '{"order": number}', undefined],
    [
      fixed(8),
      '{"order": number}',
      'not valid fixed width for Partner acme: order has 10 characters, but its field holds 8 (at /order)',
    ],
    [{ xml: { namespaces: { a: 'urn:a' } } }, '{"a:Order": number}', undefined],
    [
      { xml: {} },
      '{"Order": {"0 id": number}}',
      'not valid XML for Partner acme: "0 id" is not a valid element name (at /Order/0 id)',
    ],
  ])('encodes the result with the terms %j: %s', async (form, expression, said) => {
    const to = { [Object.keys(form)[0]!]: {} };
    expect(await refused(mapping(to, expression), receiving('acme', form))).toBe(said);
  });

  test('names the partners whose terms refuse the result, or only the partner that the test names', async () => {
    const partners = [
      resource('PartnerProfile', 'narrow', { documents: documents(fixed(8)) }),
      ...['a', 'b', 'c'].map((name) => partner(name, { profileRef: { name: 'narrow' } })),
      receiving('wide', fixed(10)),
    ];
    const said = (more?: object) => refused(mapping({ fixed: {} }, '{"order": number}', more), ...partners);
    expect(await said()).toMatch(/^not valid fixed width for Partner a and 2 more: order has 10/);
    expect(await said({ partner: 'b' })).toMatch(/^not valid fixed width for Partner b: /);
    expect(await said({ partner: 'wide' })).toBe(undefined);
  });

  test('encodes a result that is valid for the document type of the file', async () => {
    const type = resource('DocumentType', 'row-v1', { name: 'row', version: 1, json: { schema: { type: 'object' } } });
    const to = { documentTypeRef: { name: 'row-v1' } };
    const acme = receiving('acme', { csv: { ...CSV.csv, ...to } });
    expect(await refused(type, mapping(to, '{"note": number}'), acme)).toContain('order is missing');
  });

  test('says so if there are no terms to encode the result with', async () => {
    expect(await refused(mapping({ csv: {} }, '{"order": number}'))).toBe(
      'not checked as CSV, because no valid Partner in this folder uses the Mapping',
    );
  });

  test('every Mapping of examples/partner-files has passing tests, whose outbound results can be encoded', async () => {
    const results = await testFolder(await loadFolder(join(import.meta.dirname, '../examples/partner-files')));
    expect(results.map(({ mapping, tests }) => [mapping, tests.map((one) => one.failure ?? one.refused)])).toEqual([
      ['invoice-from-ubl', [undefined, undefined]],
      ['order-to-cxml', [undefined]],
      ['stock-from-lines', [undefined, undefined, undefined]],
      ['order-to-lines', [undefined, undefined]],
      ['stock-from-csv', [undefined]],
      ['order-to-csv', [undefined, undefined]],
    ]);
  });
});

describe('crossdock lint', () => {
  const warnings = async (...resources: object[]) =>
    lintFolder(await folderOf(...resources))
      .filter(({ message }) => message.startsWith('Mapping "out"'))
      .map(({ severity, kind, message, remedy }) => `${severity} ${kind}: ${message} — ${remedy}`);
  const { fields } = CSV.csv;
  const ROWS = { csv: { fields, documentPer: 'File' } };
  const RECORDS = {
    csv: {
      records: [
        { name: 'head', tag: 'H', fields },
        { name: 'line', tag: 'L', within: 'head', occurs: 'Many', fields: [{ name: 'item' }] },
      ],
    },
  };

  test.each([
    [CSV, '{"order": number}', undefined],
    [CSV, '{"order": number, "notes": 1}', 'column 19: the CSV file has no field notes here — did you mean note?'],
    [
      CSV,
      '{"note": number}',
      'column 1: the CSV file requires order, which this object does not have — add it to this object, or remove `presence: Required` from the terms',
    ],
    [fixed(8), '{"id": number}', 'column 2: the fixed-width file has no field id here — available fields: order'],
    [ROWS, '{"rows": lines.{"order": 1}}', undefined],
    [ROWS, '{"lines": []}', 'has no field lines here — available fields: rows'],
    [ROWS, '{"rows": [{"order": 1, "x": 1}]}', 'has no field x here'],
    [RECORDS, '{"head": {"order": 1, "line": lines.{"item": 1}}}', undefined],
    [RECORDS, '{"head": {"order": 1, "line": lines.{"itme": 1}}}', 'has no field itme here — did you mean item?'],
  ])('compares the fields with the terms %j: %s', async (form, expression, said) => {
    const to = { [Object.keys(form)[0]!]: {} };
    expect(await warnings(mapping(to, expression), receiving('acme', form))).toEqual(
      said === undefined ? [] : [expect.stringContaining(said)],
    );
  });

  test('warns about the terms of a profile once, not for each partner', async () => {
    const found = await warnings(
      mapping({ csv: {} }, '{"note": number}'),
      resource('PartnerProfile', 'usual', { documents: documents(CSV) }),
      ...['a', 'b'].map((name) => partner(name, { profileRef: { name: 'usual' } })),
    );
    expect(found).toEqual([expect.stringMatching(/^Warning PartnerProfile: .* requires order/)]);
  });
});
