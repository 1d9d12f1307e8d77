/**
 * Claims and control numbers in PostgreSQL. Each namespace has its own schema, so that its role cannot see another's
 * data.
 */
import type pg from 'pg';
import type { Current } from '../broker/link.ts';
import { sha256Hex } from '../canonical.ts';
import type { Log } from '../telemetry/log.ts';
import { ATTEMPT_TABLE, attemptsIn } from './attempts.ts';
import { BY_INDEX, makeTables, openPool } from './connection.ts';
import { KEY_REVISION_TABLE, keyRevisionsIn } from './key-revisions.ts';
import { forgetAbandoned, LIST_TABLES, listsIn } from './lists.ts';
import { MESSAGE_TABLES, messagesIn, receiptsIn } from './messages.ts';
import { digits, MAX_INDEXED, numeric, rankOf } from './rank.ts';
import { schemaOf } from './schemas.ts';
import { SIGNATURE_TABLE, type Use, useAll } from './signatures.ts';
import { type Claim, type ClaimResult, type ControlNumber, type Store, StoreUnavailableError } from './store.ts';
import { together } from './together.ts';
import { inTransaction } from './transaction.ts';

export { rankOf } from './rank.ts';

export interface StoreOptions {
  /** `postgres://user:password@host:port/database`. Never logged. A function is called for each new connection. */
  url: Current<string>;
  namespace: string;
  log: Log;
}

const TABLES = `
  create table if not exists claims (
    type text not null, source text not null, key text not null, sequence text not null,
    rank text collate "C" not null,
    document text not null, body_hash text not null, superseded_by text,
    claimed_at timestamptz not null default now(),
    primary key (type, source, key, sequence)
  );
  create index if not exists claims_by_rank on claims (type, source, key, rank);
  create table if not exists counters (counter text primary key, value bigint not null);
  create table if not exists control_numbers (
    counter text not null, document text not null, destination text not null, number bigint not null,
    drawn_at timestamptz not null default now(),
    primary key (counter, document, destination)
  );
  create index if not exists control_numbers_by_number on control_numbers (counter, number);
  ${LIST_TABLES}
  ${SIGNATURE_TABLE}
  ${ATTEMPT_TABLE}
  ${KEY_REVISION_TABLE}
  ${MESSAGE_TABLES}`;

const CLAIM = `
  insert into claims (type, source, key, sequence, rank, document, body_hash, superseded_by)
  select distinct on (type, source, key, sequence) i.type, i.source, i.key, i.sequence, i.rank, i.document, i.body_hash, coalesce((
    select c.document from claims c
    where c.type = i.type and c.source = i.source and c.key = i.key and c.rank > i.rank collate "C"
    order by c.rank desc limit 1), i.overtaken_by)
  from unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[]) with ordinality
    as i (type, source, key, sequence, rank, document, body_hash, overtaken_by, n)
  order by type, source, key, sequence, n
  on conflict do nothing
  returning document, superseded_by`;
const CLAIMED = `
  select c.document, c.body_hash, c.superseded_by
  from unnest($1::text[], $2::text[], $3::text[], $4::text[]) with ordinality as i (type, source, key, sequence, n)
  cross join lateral (select * from claims c
    where c.type = i.type and c.source = i.source and c.key = i.key and c.sequence = i.sequence offset 0) c
  order by i.n`;

/** Hashes strings that are too long to index, or contain U+0000 or lone surrogates, which PostgreSQL rejects. */
const indexed = (text: string): string =>
  text.length <= MAX_INDEXED && !text.includes('\0') && text.isWellFormed() ? text : `sha256:${sha256Hex(text)}`;

/** Returns immediately. The schema is created on the first use that reaches PostgreSQL. */
export function openStore({ url, namespace, log }: StoreOptions): Store {
  const schema = schemaOf(namespace);
  const pool = openPool(
    {
      url,
      max: 4,
      keepAlive: true,
      connectionTimeoutMillis: 3_000,
      statement_timeout: 10_000,
      query_timeout: 12_000,
      options: `-c search_path=${schema} ${BY_INDEX}`,
      application_name: `crossdock-runtime-${namespace}`,
    },
    log,
  );
  let prepared: Promise<void> | undefined;
  let healthy = true;
  const prepare = () => {
    prepared ??= makeTables(pool, schema, TABLES).then(
      () => {
        // Runs in the background. Anything left over is removed at a later start.
        forgetAbandoned(pool).catch((error: Error) =>
          log.warn('abandoned lists could not be removed', { error: error.message }),
        );
      },
      (error) => {
        prepared = undefined;
        throw error;
      },
    );
    return prepared;
  };
  const reached = async <T>(work: () => Promise<T>): Promise<T> => {
    try {
      await prepare();
      const value = await work();
      healthy = true;
      return value;
    } catch (error) {
      healthy = false;
      // The schema is gone, as after a restore. Recreate it on the next use.
      if (['42P01', '3F000'].includes((error as { code?: string }).code ?? '')) prepared = undefined;
      throw new StoreUnavailableError(`PostgreSQL: ${(error as Error).message}`, { cause: error });
    }
  };

  const claims = together((all: Claim[]) => reached(() => claimAll(pool, all)));
  const draws = together((all: Draw[]) => reached(() => drawNumbers(pool, all)));
  const uses = together((all: Use[]) => reached(() => useAll(pool, all)));

  return {
    get healthy() {
      return healthy;
    },
    attempts: attemptsIn(pool, reached),
    keyRevisions: keyRevisionsIn(pool, reached, log),
    lists: listsIn(pool, reached),
    messages: messagesIn(pool, reached),
    receipts: receiptsIn(pool, reached),
    claim: claims.ask,
    usedFor: (signature, key) => uses.ask({ signature, key }),
    controlNumber: (counter, document, destination) => draws.ask({ counter, document, destination }),
    numbered: (counters, number) =>
      reached(async () => {
        const { rows } = await pool.query<{ document: string; destination: string }>(
          `select document, destination from control_numbers where counter = any($1) and number = $2
           order by array_position($1, counter) limit 1`,
          [counters, number],
        );
        return rows[0];
      }),
    async close() {
      for (const waiting of [claims, draws, uses]) waiting.reject(new StoreUnavailableError('the store was closed'));
      await pool.end();
    },
  };
}

async function claimAll(pool: pg.Pool, claims: Claim[]): Promise<ClaimResult[]> {
  const column = (pick: (claim: Claim) => string) => claims.map(pick);
  const sequence = ({ sequence: text }: Claim) => indexed(numeric(text) ? digits(text) : text);
  const key = [column((c) => c.type), column((c) => c.source), column((c) => indexed(c.key)), column(sequence)];
  const ranks = column((c) => rankOf(c.sequence));
  const documents = column((c) => c.document);
  const made = await pool.query<{ document: string; superseded_by: string | null }>({
    name: 'claim',
    text: CLAIM,
    values: [...key, ranks, documents, column((c) => c.bodyHash), overtaken(claims, ranks)],
  });
  const fresh = new Map(made.rows.map((row) => [row.document, row]));
  const verdictOf = ({ superseded_by: by }: { superseded_by: string | null }): ClaimResult =>
    by ? { verdict: 'Superseded', by } : { verdict: 'New' };
  // Usually all claims are new, and existing ones need not be read.
  if (fresh.size === claims.length) return claims.map(({ document }) => verdictOf(fresh.get(document)!));
  const { rows } = await pool.query<{ document: string; body_hash: string; superseded_by: string | null }>({
    name: 'claimed',
    text: CLAIMED,
    values: key,
  });
  if (rows.length !== claims.length) throw new Error(`${claims.length} claims, but ${rows.length} are there`);
  return rows.map((row, i): ClaimResult => {
    const claim = claims[i]!;
    if (row.document === claim.document) return verdictOf(row);
    return row.body_hash === claim.bodyHash
      ? { verdict: 'Duplicate', of: row.document }
      : { verdict: 'Conflict', with: row.document };
  });
}

/** Finds, within one batch, the claims that are superseded by a higher sequence earlier in the batch. */
function overtaken(claims: readonly Claim[], ranks: readonly string[]): (string | null)[] {
  const highest = new Map<string, { rank: string; document: string }>();
  return claims.map(({ type, source, key, document }, i) => {
    const of = JSON.stringify([type, source, key]);
    const rank = ranks[i]!;
    const known = highest.get(of);
    if (known && known.rank > rank) return known.document;
    highest.set(of, { rank, document });
    return null;
  });
}

interface Draw {
  counter: string;
  document: string;
  destination: string;
}

const DRAWN = `
  select c.number, c.drawn_at as at
  from unnest($1::text[], $2::text[], $3::text[]) with ordinality as i (counter, document, destination, n)
  left join control_numbers c using (counter, document, destination) order by i.n`;
/**
 * Locks the counters before checking for existing numbers, so that if two pods draw for one document at once, the
 * second finds the first's number.
 */
const LOCK = `
  insert into counters select distinct counter, 0 from unnest($1::text[]) counter order by counter
  on conflict (counter) do update set value = counters.value`;
const DRAW = `
  with fresh as (
    select counter, document, destination, min(n) as n
    from unnest($1::text[], $2::text[], $3::text[]) with ordinality as i (counter, document, destination, n)
    where not exists (select from control_numbers c
      where (c.counter, c.document, c.destination) = (i.counter, i.document, i.destination))
    group by 1, 2, 3),
  wanted as (select counter, count(*) as count from fresh group by 1),
  next as (
    insert into counters select counter, count from wanted order by counter
    on conflict (counter) do update set value = counters.value + excluded.value returning counter, value)
  insert into control_numbers (counter, document, destination, number)
  select counter, document, destination, value - count + row_number() over (partition by counter order by n)
  from fresh join wanted using (counter) join next using (counter)`;

async function drawNumbers(pool: pg.Pool, draws: Draw[]): Promise<ControlNumber[]> {
  const of = [
    draws.map(({ counter }) => counter),
    draws.map(({ document }) => document),
    draws.map(({ destination }) => destination),
  ];
  const drawn = async () => {
    const { rows } = await pool.query<{ number: string | null; at: Date }>(DRAWN, of);
    return rows.map(({ number, at }) => ({ number: Number(number), at }));
  };
  const before = await drawn();
  if (before.every(({ number }) => number > 0)) return before;
  await inTransaction(pool, async (client) => {
    await client.query(LOCK, [of[0]]);
    await client.query(DRAW, of);
  });
  return drawn();
}
