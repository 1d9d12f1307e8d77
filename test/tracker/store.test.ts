/** Claims and control numbers on a real PostgreSQL, from two pools at once, and while it is away. */
import fc from 'fast-check';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { TakenElsewhereError } from '../../runtime/store/messages.ts';
import { openStore } from '../../runtime/store/postgres.ts';
import { rankOf } from '../../runtime/store/rank.ts';
import { type Claim, type ControlNumber, type Store, StoreUnavailableError } from '../../runtime/store/store.ts';
import { inTransaction } from '../../runtime/store/transaction.ts';
import { openDatabase } from '../../runtime/tables/database.ts';
import { skipNumbers } from '../../tracker/restored.ts';
import { openTrackerDatabase } from '../../tracker/store.ts';
import { ownDatabase, type TestDatabase, testDatabase } from '../support/database.ts';
import { log, until } from './support.ts';

let own: TestDatabase;
let one: Store;
let two: Store;
beforeAll(async () => {
  own = await testDatabase();
  [one, two] = [openStore({ url: own.url, namespace: 'n', log }), openStore({ url: own.url, namespace: 'n', log })];
});
afterAll(async () => {
  await Promise.all([one.close(), two.close()]);
  await own.remove();
});

let keys = 0;
const claim = (more: Partial<Claim> = {}): Claim => ({
  type: 'ship-notice.v1',
  source: 'partner/acme',
  key: `key-${keys}`,
  sequence: '1',
  document: 'd1',
  bodyHash: 'h1',
  ...more,
});
const fresh = () => {
  keys += 1;
};

describe('claims', () => {
  it('first, repeated, doubled, in conflict, overtaken', async () => {
    fresh();
    expect(await one.claim(claim())).toEqual({ verdict: 'New' });
    expect(await two.claim(claim())).toEqual({ verdict: 'New' });
    expect(await one.claim(claim({ document: 'd2' }))).toEqual({ verdict: 'Duplicate', of: 'd1' });
    expect(await one.claim(claim({ document: 'd3', bodyHash: 'h2' }))).toEqual({ verdict: 'Conflict', with: 'd1' });
    expect(await one.claim(claim({ document: 'd4', sequence: '10' }))).toEqual({ verdict: 'New' });
    const late = claim({ document: 'd5', sequence: '9' });
    expect(await one.claim(late)).toEqual({ verdict: 'Superseded', by: 'd4' });
    expect(await two.claim(late)).toEqual({ verdict: 'Superseded', by: 'd4' });
    // What came before the revision stays what it was; another key, type or source has nothing to do with it.
    expect(await one.claim(claim())).toEqual({ verdict: 'New' });
    for (const other of [{ key: 'other' }, { type: 'order.v1' }, { source: 'partner/other' }])
      expect(await one.claim(claim({ document: 'd6', ...other }))).toEqual({ verdict: 'New' });
  });

  it('sequences order as numbers of any length, or as text', async () => {
    const wholes = fc.bigInt({ min: 0n, max: 10n ** 30n });
    const less = (a: string, b: string) => rankOf(a) < rankOf(b);
    fc.assert(fc.property(wholes, wholes, (a, b) => less(`${a}`, `00${b}`) === a < b));
    expect(less('2026-02-28T23:59:59Z', '2026-03-01T00:00:00Z')).toBe(true);
    fresh();
    expect(await one.claim(claim({ sequence: '007' }))).toEqual({ verdict: 'New' });
    expect(await one.claim(claim({ sequence: '7', document: 'd2' }))).toEqual({ verdict: 'Duplicate', of: 'd1' });
  });

  it('within one batch, a later sequence that came first supersedes', async () => {
    fresh();
    const verdicts = await Promise.all(
      ['5', '4', '6', '4'].map((sequence, i) => one.claim(claim({ sequence, document: `d${i}` }))),
    );
    expect(verdicts).toEqual([
      { verdict: 'New' },
      { verdict: 'Superseded', by: 'd0' },
      { verdict: 'New' },
      { verdict: 'Duplicate', of: 'd1' },
    ]);
  });

  it('keys that no index could hold are claimed all the same, and disturb nobody', async () => {
    fresh();
    const odd = ['x'.repeat(100_000), 'a\0b', '\ud800', ''];
    const claims = odd.flatMap((key) => [claim({ key }), claim({ key, document: 'd2' })]);
    const verdicts = await Promise.all(
      [...claims, claim({ sequence: `\0${'9'.repeat(5_000)}` })].map((c) => one.claim(c)),
    );
    expect(verdicts.map(({ verdict }) => verdict)).toEqual([...odd.flatMap(() => ['New', 'Duplicate']), 'New']);
  });

  it('from two pools at once each key has exactly one New, in whatever order, without a deadlock', async () => {
    fresh();
    const N = 2_000;
    const all = Array.from({ length: N }, (_, n) => ({ key: `both-${n}` }));
    const by = (store: Store, document: string, order: typeof all) =>
      Promise.all(order.map(({ key }) => store.claim(claim({ key, document: `${document}-${key}` }))));
    const started = performance.now();
    const [left, right] = await Promise.all([by(one, 'left', all), by(two, 'right', all.toReversed())]);
    const took = performance.now() - started;
    right.reverse();
    for (const [n, verdict] of left.entries())
      expect([verdict.verdict, right[n]!.verdict].sort()).toEqual(['Duplicate', 'New']);
    console.log(`${Math.round((2 * N) / (took / 1_000))} claims/s`);
  });
});

describe('control numbers', () => {
  it('are drawn once for a document and destination, and follow each other without a gap, also from two pools', async () => {
    const numbers: ControlNumber[] = [];
    const documents = Array.from({ length: 200 }, (_, n) => `doc-${n}`);
    // Both begin with each at the same time, as a runtime that was killed and the one after it.
    for (const document of documents)
      numbers.push(...(await Promise.all([one, two].map((store) => store.controlNumber('acme', document, 'out')))));
    const pairs = documents.map((_, n) => [numbers[2 * n], numbers[2 * n + 1]]);
    // With the time of the drawing: an envelope that is written again has the same bytes.
    for (const [a, b] of pairs) expect(a).toEqual(b);
    const drawn = new Set(numbers.map(({ number }) => number));
    expect([...drawn].sort((a, b) => a - b)).toEqual(Array.from({ length: 200 }, (_, n) => n + 1));
    expect(await two.controlNumber('other', 'doc-1', 'out')).toMatchObject({ number: 1 });
    const again = openStore({ url: own.url, namespace: 'n', log });
    expect(await again.controlNumber('acme', 'doc-7', 'out')).toEqual(numbers[14]);
    await again.close();
  });

  it('need no skipping after a restore where none was ever drawn', async () => {
    const database = await openTrackerDatabase(own.url);
    expect(await skipNumbers(database, 'never', 100)).toEqual([]);
    await database.end();
  });

  it('of one namespace are nothing to another', async () => {
    const other = openStore({ url: own.url, namespace: 'm', log });
    expect(await other.controlNumber('acme', 'doc-7', 'out')).toMatchObject({ number: 1 });
    await other.close();
  });
});

it('signatures are remembered with their first key, whichever pod was asked', async () => {
  const answers = await Promise.all([one.usedFor('s', 'a'), one.usedFor('s', 'a'), one.usedFor('t', 'b')]);
  expect(answers).toEqual(['a', 'a', 'b']);
  expect(await Promise.all([two.usedFor('s', 'c'), two.usedFor('t', 'b'), two.usedFor('u', 'c')])).toEqual([
    'a',
    'b',
    'c',
  ]);
  const database = new pg.Client({ connectionString: own.url, options: '-c search_path=crossdock_n' });
  await database.connect();
  await database.query(`update signatures set used_at = now() - interval '16 minutes' where signature = 's'`);
  await one.usedFor('v', 'd');
  const { rows } = await database.query('select signature from signatures order by 1');
  await database.end();
  expect(rows.map(({ signature }) => signature)).toEqual(['t', 'u', 'v']);
});

describe('messages that come again', () => {
  it('are taken once, whichever pods they come to; one at a time, and again where it failed', async () => {
    let taken = 0;
    const work = Promise.withResolvers<void>();
    const first = one.messages.once('m', async () => {
      taken += 1;
      await work.promise;
    });
    await until('begun', async () => taken === 1);
    const take = async () => {
      taken += 1;
    };
    await expect(two.messages.once('m', take)).rejects.toBeInstanceOf(TakenElsewhereError);
    work.reject(new Error('the broker is away'));
    await expect(first).rejects.toThrow('the broker is away');
    expect(await two.messages.once('m', take)).toBe(true);
    expect(await one.messages.once('m', take)).toBe(false);
    expect(taken).toBe(2);
  });

  it('are taken by another where a pod died in the middle', async () => {
    void one.messages.once('dead', () => new Promise(() => {}));
    const database = new pg.Client({ connectionString: own.url });
    await database.connect();
    const later = `update crossdock_n.taken_messages set at = now() - interval '2 minutes' where message = 'dead'`;
    await until('begun', async () => (await database.query(later)).rowCount === 1);
    await database.end();
    expect(await two.messages.once('dead', async () => {})).toBe(true);
  });
});

it('a receipt is found by any pod, also where it is there before its message is known to be sent', async () => {
  expect(await one.receipts.of('r')).toEqual({});
  await one.receipts.came('r', { text: 'a\0b' });
  await two.receipts.sent('r');
  expect(await one.receipts.of('r')).toEqual({ sentMs: expect.any(Number), receipt: { text: 'a\0b' } });
  await one.receipts.forget('r');
  expect(await two.receipts.of('r')).toEqual({});
});

it('says quickly that PostgreSQL is away, and goes on when it is back', async () => {
  const server = await ownDatabase();
  const store = openStore({ url: server.url, namespace: 'n', log });
  try {
    fresh();
    const drawn = await store.controlNumber('acme', 'd', 'out');
    expect(await store.claim(claim())).toEqual({ verdict: 'New' });
    await server.kill();
    // A server process that served us may outlive its parent for a moment.
    for (const work of [
      () => store.claim(claim({ document: 'd2' })),
      () => store.controlNumber('acme', 'e', 'out'),
      () => store.messages.once('m', async () => {}),
      () => store.receipts.came('m', {}),
    ]) {
      await until('refused', async () => {
        const started = performance.now();
        const error = await work().then(
          () => undefined,
          (reason) => reason,
        );
        expect(performance.now() - started).toBeLessThan(4_000);
        if (error) expect(error).toBeInstanceOf(StoreUnavailableError);
        return error !== undefined;
      });
    }
    expect(store.healthy).toBe(false);
    await server.restart();
    await until('back', () =>
      store.claim(claim({ document: 'd2' })).then(
        ({ verdict }) => verdict === 'Duplicate',
        () => false,
      ),
    );
    expect(await store.controlNumber('acme', 'd', 'out')).toEqual(drawn);
    expect((await store.controlNumber('acme', 'e', 'out')).number).toBeGreaterThan(drawn.number);
    expect(store.healthy).toBe(true);
  } finally {
    await store.close();
    await server.stop();
  }
});

it('a standby, to which an address may lead for a while after a failover, is told from the primary, and left for it', async () => {
  await using database = await testDatabase();
  const { url, name } = database;
  const administrator = new pg.Client({ connectionString: own.url });
  await administrator.connect();
  const store = openStore({ url, namespace: 'n', log });
  const tables = openDatabase({ url, namespace: 'n', log });
  const accounts = await openTrackerDatabase(url);
  const users: Record<string, () => Promise<unknown>> = {
    numbers: () => store.controlNumber('acme', crypto.randomUUID(), 'out'),
    rows: () => tables.read('select from live_rows', []),
    changes: () => tables.change((client) => client.query('delete from live_rows')),
    accounts: () => inTransaction(accounts, (client) => client.query('delete from accounts')),
  };
  try {
    for (const use of Object.values(users)) await use();
    // New sessions are as those of a standby, until others lead to the primary again.
    await administrator.query(`alter database ${name} set default_transaction_read_only = on`);
    await administrator.query('select pg_terminate_backend(pid) from pg_stat_activity where datname = $1', [name]);
    for (const use of Object.values(users)) await until('refused', () => use().then(() => false, isStandby));
    await administrator.query(`alter database ${name} reset default_transaction_read_only`);
    for (const [who, use] of Object.entries(users)) expect(await use().catch(String), who).toBeInstanceOf(Object);
  } finally {
    await Promise.all([store.close(), tables.close(), accounts.end(), administrator.end()]);
  }
});
const isStandby = ({ message }: Error) => message.includes('it is a standby');

it('a key revision is known to every runtime, and never goes down', async () => {
  expect(await two.keyRevisions.of('orders/erp a')).toBe(0);
  await one.keyRevisions.raise('orders/erp a', 2);
  expect(await two.keyRevisions.raise('orders/erp a', 1)).toBe(2);
  const asked = ['b', 'a', 'c', 'a'].map((document) => two.keyRevisions.of(`orders/erp ${document}`));
  expect(await Promise.all(asked)).toEqual([0, 2, 0, 2]);
});

it('a statement that scans a table of one row is not compiled to machine code on each call', async () => {
  await using database = await testDatabase();
  const tables = openDatabase({ url: database.url, namespace: 'n', log });
  try {
    const plan = JSON.stringify(await tables.read('explain analyze select name || 1 from live_channel', []));
    expect(plan).toContain('Seq Scan');
    expect(plan).not.toContain('JIT');
  } finally {
    await tables.close();
  }
});
