import { expect, it } from 'vitest';
import type { Database } from '../../tables/database.ts';
import type { Folding } from '../../tables/fold.ts';
import { LiveTable } from '../../tables/live.ts';
import type { Environment } from '../environment.ts';
import { answering } from './lookups.ts';

it('a table whose seed is not read yet does not tell a partner that it has no rows', async () => {
  const plan = { name: 'orders', key: ['number'], live: { seed: {}, events: [], serve: { fields: ['number'] } } };
  const table = new LiveTable({ plan } as unknown as Folding, {} as Database);
  const ask = answering({
    inForce: () => ({ partners: new Map([['acme', { plan: { name: 'acme', identifiers: [] } }]]) }),
    tables: { get: () => table, list: async () => [] },
  } as unknown as Environment);
  const asked = { partner: 'acme', table: 'orders', key: [], after: '', limit: 10 };
  table.knowledge = { deaf: false, heardAt: Date.now() };
  expect(await ask(asked)).toEqual({ unavailable: true });
  table.knowledge.seededAt = Date.now();
  expect(await ask(asked)).toEqual({ rows: [] });
});
