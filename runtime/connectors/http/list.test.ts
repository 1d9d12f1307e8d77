import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import type { ConnectorPlan } from '../../plan.ts';
import type { Secrets } from '../connector.ts';
import { readList } from './list.ts';

it('reads NDJSON rows whose strings contain Unicode line and paragraph separators', async () => {
  const rows = [{ name: 'one\u2028two' }, { name: 'three\u2029four' }];
  const server = createServer((_, response) => {
    response.writeHead(200, { 'content-type': 'application/x-ndjson' });
    response.end(rows.map((row) => JSON.stringify(row)).join('\n'));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const plan = { name: 'erp', http: { url }, timeoutMs: 30_000 } as ConnectorPlan;

  const read: unknown[] = [];
  for await (const batch of readList(plan, {} as Secrets, { field: 'list' }, new AbortController().signal))
    read.push(...batch);
  expect(read).toEqual(rows);
});
