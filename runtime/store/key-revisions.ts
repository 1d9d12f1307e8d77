/** The idempotency key revisions of shipments that have left their first key (decision 43). */
import type pg from 'pg';
import { together } from './together.ts';

export interface KeyRevisions {
  /** The highest revision recorded for the shipment; 0 if there is none. */
  of(shipment: string): Promise<number>;
  /** Records the revision, unless a higher one is already recorded. Returns the higher of the two. */
  raise(shipment: string, revision: number): Promise<number>;
}

export const KEY_REVISION_TABLE = `
  create table if not exists key_revisions (
    shipment text primary key, revision int not null, raised_at timestamptz not null default now()
  );
  create index if not exists key_revisions_by_time on key_revisions (raised_at);`;

/**
 * Also deletes old rows. A row is not deleted when its shipment finishes, because the ack may be lost, and a lane can
 * be on hold for weeks.
 */
const RAISE = `
  with old as (
    delete from key_revisions where shipment in (
      select shipment from key_revisions where raised_at < now() - interval '90 days' and shipment <> $1
      limit 1000 for update skip locked))
  insert into key_revisions as k (shipment, revision) values ($1, $2)
  on conflict (shipment) do update set revision = greatest(k.revision, excluded.revision), raised_at = now()
  returning revision`;
const OF = 'select shipment, revision from key_revisions where shipment = any($1)';

interface Row {
  shipment: string;
  revision: number;
}

export function keyRevisionsIn(pool: pg.Pool, reached: <T>(work: () => Promise<T>) => Promise<T>): KeyRevisions {
  const lookups = together(async (shipments: string[]) => {
    const { rows } = await reached(() => pool.query<Row>({ name: 'key-revisions', text: OF, values: [shipments] }));
    const revisions = new Map(rows.map(({ shipment, revision }) => [shipment, revision]));
    return shipments.map((shipment) => revisions.get(shipment) ?? 0);
  });
  return {
    of: (shipment) => lookups.ask(shipment),
    raise: (shipment, revision) =>
      reached(async () => (await pool.query<Row>(RAISE, [shipment, revision])).rows[0]!.revision),
  };
}
