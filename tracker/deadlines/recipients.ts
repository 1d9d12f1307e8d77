/** Identifies recipients, and reassigns the messages of recipients that were removed from a policy. */
import type pg from 'pg';
import { canonicalJson, sha256Hex } from '../../runtime/canonical.ts';
import type { NotifyPlan, SlaPlan } from '../plan.ts';

/** Returns an id for the recipient that stays the same when other recipients are added or removed. */
export const recipientOf = ({ connector, webhook, alertmanager, mail }: NotifyPlan): string =>
  sha256Hex(
    canonicalJson([connector.name, { webhook, alertmanager, mail }].map((part) => JSON.parse(JSON.stringify(part)))),
  ).slice(0, 16);

/**
 * Reassigns the pending messages of a recipient that its policy no longer lists, for example after an address was
 * corrected. The successor is a recipient on the same connector that has had no message since, so this must run before
 * new messages are created. Without a successor, the messages are dropped.
 */
export async function handOver(
  database: pg.Pool,
  namespace: string,
  sla: SlaPlan | undefined,
  now: number,
): Promise<void> {
  const { rows } = await database.query<{ policy: string; recipient: string; connector: string | null; since: string }>(
    `select policy, recipient, connector, min(at) as since from notifications where namespace = $1 and next_at is not null
     group by policy, recipient, connector`,
    [namespace],
  );
  for (const { policy, recipient, connector, since } of rows) {
    const notify = sla?.policies.find(({ name }) => name === policy)?.notify ?? [];
    if (notify.some((one) => recipientOf(one) === recipient)) continue;
    const others = notify.filter((one) => one.connector.name === connector).map(recipientOf);
    await database.query(
      `with successor as (select name from unnest($4::text[]) name where not exists (
         select from notifications where namespace = $1 and policy = $2 and recipient = name and at >= $5) limit 1)
       update notifications set attempts = 0, recipient = coalesce((select name from successor), recipient),
         next_at = case when exists (select from successor) then $6::bigint end,
         error = case when not exists (select from successor) then 'the recipient was removed from the policy' end
       where namespace = $1 and policy = $2 and recipient = $3 and next_at is not null`,
      [namespace, policy, recipient, others, since, now],
    );
  }
}
