/** Resources and helpers that the tests of `crossdock lint` share. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { loadFolder } from '../crds/folder.ts';
import { lintFolder } from './lint.ts';

/** Returns a folder whose only file, a.yaml, contains `text`. It is removed when the test ends. */
export function folderWith(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'crossdock-lint-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'a.yaml'), text);
  return folder;
}

/** Returns one line for each finding. */
export async function lint(text: string): Promise<string[]> {
  return lintFolder(await loadFolder(folderWith(text))).map(
    ({ file, line, column, severity, kind, name, field, message, remedy }) =>
      `${file}:${line}:${column} ${severity} ${kind}/${name} ${field}: ${message} — ${remedy}`,
  );
}

export const TYPE = `apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: receipt-v1}
spec:
  name: receipt
  version: 1
  json: {schema: {type: object}}
  keys: [{name: receipt, expression: receiptNumber}]
  revision: {keyExpression: receiptNumber}
---
apiVersion: crossdock.dev/v1alpha1
kind: Connector
metadata: {name: erp}
spec:
  http: {url: https://erp.example.com}
---
`;
export const integration = (destinations: string): string => `apiVersion: crossdock.dev/v1alpha1
kind: Integration
metadata: {name: receipt}
spec:
  source: {http: {path: /receipts}, documentTypeRef: {name: receipt-v1}}
  destinations:
${destinations}`;
