/**
 * Records the key revisions of ordered shipments that a receiver has refused. Such a shipment is retried in place, so
 * its message still carries the first revision when another runtime takes it over, and so does any copy of it.
 */
import type pg from 'pg';

export interface KeyRevisions {
  /** The highest revision recorded for the shipment; 0 if there is none. */
  of(shipment: string): Promise<number>;
  /** Records the revision, unless a higher one is already recorded. */
  raise(shipment: string, revision: number): Promise<void>;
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
  on conflict (shipment) do update set revision = greatest(k.revision, excluded.revision), raised_at = now()`;
const OF = 'select revision from key_revisions where shipment = $1';

export const keyRevisionsIn = (pool: pg.Pool, reached: <T>(work: () => Promise<T>) => Promise<T>): KeyRevisions => ({
  of: (shipment) =>
    reached(async () => (await pool.query<{ revision: number }>(OF, [shipment])).rows[0]?.revision ?? 0),
  raise: (shipment, revision) =>
    reached(async () => {
      await pool.query(RAISE, [shipment, revision]);
    }),
});
