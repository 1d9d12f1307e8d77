/** The idempotency key revisions of shipments that have left their first key (decision 43). */
import { setTimeout as pause } from 'node:timers/promises';
import type pg from 'pg';
import { type Log, within } from '../broker/common.ts';
import { together } from './together.ts';

export interface KeyRevisions {
  /** The highest revision recorded for the shipment; 0 if there is none. */
  of(shipment: string): Promise<number>;
  /**
   * Like `of`, but never rejects or takes longer than PATIENCE_MS. Undefined if PostgreSQL does not answer, and from then
   * on without waiting, until it answers again.
   */
  ifAvailable(shipment: string): Promise<number | undefined>;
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

const PATIENCE_MS = 3_000;
const PROBE_MS = 500;

interface Row {
  shipment: string;
  revision: number;
}

export function keyRevisionsIn(
  pool: pg.Pool,
  reached: <T>(work: () => Promise<T>) => Promise<T>,
  log: Log,
): KeyRevisions {
  const lookups = together(async (shipments: string[]) => {
    const { rows } = await reached(() => pool.query<Row>({ name: 'key-revisions', text: OF, values: [shipments] }));
    const revisions = new Map(rows.map(({ shipment, revision }) => [shipment, revision]));
    return shipments.map((shipment) => revisions.get(shipment) ?? 0);
  });
  const of = (shipment: string) => lookups.ask(shipment);
  let failing = false;
  const probe = async () => {
    failing = true;
    log.warn('PostgreSQL does not answer; shipments are sent without looking up their idempotency key');
    while (!pool.ending && (await of('').catch(() => undefined)) === undefined)
      await pause(PROBE_MS, undefined, { ref: false });
    failing = false;
    if (!pool.ending) log.info('idempotency keys are looked up again');
  };
  return {
    of,
    async ifAvailable(shipment) {
      if (failing) return undefined;
      let revision: number | undefined;
      // The second try is for a connection that broke while it was idle.
      const lookup = of(shipment).catch(() => of(shipment));
      await within(
        lookup.then((found) => {
          revision = found;
        }),
        PATIENCE_MS,
      );
      if (revision === undefined && !failing) void probe();
      return revision;
    },
    raise: (shipment, revision) =>
      reached(async () => (await pool.query<Row>(RAISE, [shipment, revision])).rows[0]!.revision),
  };
}
