/** Pure functions that combine objective changes into one notification, as text, JSON, email or Prometheus alerts. */
import { sha256Hex } from '../../runtime/canonical.ts';
import { nounOf } from '../impact/words.ts';
import type { SlaEvent } from '../plan.ts';

/** A change of an objective's state that needs a notification. */
export interface Notice {
  /**
   * Averted: a warning ended without a breach. Sent as Recovery, and only to subscribers of warnings.
   *
   * Worsened: a warning became a breach. Sent to all as Breach, but subscribers of warnings already know of the
   * problem.
   */
  event: SlaEvent | 'Averted' | 'Worsened';
  process: string;
  key: string;
  objective: string;
  partner: string;
  severity: string;
  /** Epoch ms. */
  dueAt?: number;
  at: number;
}
export type MessageEvent = SlaEvent | 'Reminder';

/** The JSON body of a webhook. Lists are capped at 50 items; counts cover all items. */
export interface Message {
  /** Stays the same across retries. */
  id: string;
  event: MessageEvent;
  namespace: string;
  policy: string;
  process: string;
  /** The highest severity among the notices. */
  severity: string;
  /** `142 purchase orders of 3 partners are late: ConfirmedInADay`. */
  text: string;
  /** RFC 3339. */
  at: string;
  transactions: number;
  objectives: { name: string; transactions: number }[];
  partners: { name: string; transactions: number }[];
  /** Earliest due first. `dueAt` is RFC 3339. */
  items: { key: string; partner: string; objective: string; severity: string; dueAt?: string }[];
  /** How many items are left out. */
  more: number;
}

const SHOWN = 50;
const SEVERITIES = ['Info', 'Warning', 'Critical'];
const TOLD_AS: Record<Notice['event'], SlaEvent> = {
  Warning: 'Warning',
  Breach: 'Breach',
  Worsened: 'Breach',
  Recovery: 'Recovery',
  Averted: 'Recovery',
};

/**
 * Reduces chronological notices to those worth sending to a subscriber of `events`, grouped by event. Keeps only the
 * last notice per objective, and none for a problem that started and ended since the last notification.
 */
export function worthTelling(notices: readonly Notice[], events: readonly SlaEvent[]): Map<SlaEvent, Notice[]> {
  const hearsWarnings = events.includes('Warning');
  const heard = notices.filter(({ event }) => hearsWarnings || (event !== 'Warning' && event !== 'Averted'));
  const begins = ({ event }: Notice) =>
    event === 'Warning' || event === 'Breach' || (event === 'Worsened' && !hearsWarnings);
  const ends = ({ event }: Notice) => TOLD_AS[event] === 'Recovery';
  const left = [
    ...Map.groupBy(heard, ({ process, key, objective }) => JSON.stringify([process, key, objective])).values(),
  ]
    .filter((own) => !(begins(own.at(0)!) && ends(own.at(-1)!)))
    .map((own) => own.at(-1)!)
    .map((notice) => ({ ...notice, event: TOLD_AS[notice.event] }))
    .filter(({ event }) => events.includes(event));
  return Map.groupBy(left, ({ event }) => event);
}

export function messageOf(
  about: { namespace: string; policy: string; keyName: string; at: number; salt: string },
  event: MessageEvent,
  notices: readonly Notice[],
): Message {
  const { namespace, policy, keyName, at, salt } = about;
  const sorted = [...notices].sort(
    (a, b) => (a.dueAt ?? Infinity) - (b.dueAt ?? Infinity) || (a.key < b.key ? -1 : a.key > b.key ? 1 : 0),
  );
  const transactions = new Set(sorted.map(({ key }) => key)).size;
  const objectives = counted(sorted, ({ objective }) => objective);
  const partners = counted(
    sorted.filter(({ partner }) => partner !== ''),
    ({ partner }) => partner,
  );
  return {
    id: sha256Hex(JSON.stringify([namespace, policy, event, at, salt])).slice(0, 32),
    event,
    namespace,
    policy,
    process: sorted[0]?.process ?? '',
    severity: SEVERITIES[Math.max(0, ...sorted.map(({ severity }) => SEVERITIES.indexOf(severity)))]!,
    text: textOf(event, transactions, keyName, partners, objectives),
    at: new Date(at).toISOString(),
    transactions,
    objectives,
    partners: partners.slice(0, SHOWN),
    items: sorted.slice(0, SHOWN).map(({ key, partner, objective, severity, dueAt }) => ({
      key,
      partner,
      objective,
      severity,
      ...(dueAt !== undefined && { dueAt: new Date(dueAt).toISOString() }),
    })),
    more: Math.max(0, sorted.length - SHOWN),
  };
}

function counted(
  notices: readonly Notice[],
  nameOf: (notice: Notice) => string,
): { name: string; transactions: number }[] {
  return [...Map.groupBy(notices, nameOf)]
    .map(([name, own]) => ({ name, transactions: new Set(own.map(({ key }) => key)).size }))
    .sort((a, b) => b.transactions - a.transactions || (a.name < b.name ? -1 : 1));
}

const SAID: Record<MessageEvent, [one: string, many: string]> = {
  Warning: ['is near its deadline', 'are near their deadline'],
  Breach: ['is late', 'are late'],
  Reminder: ['is still late', 'are still late'],
  Recovery: ['is no longer late', 'are no longer late'],
};

function textOf(
  event: MessageEvent,
  transactions: number,
  keyName: string,
  partners: Message['partners'],
  objectives: Message['objectives'],
): string {
  const noun = nounOf(keyName);
  const of =
    partners.length === 0 ? '' : partners.length === 1 ? ` of ${partners[0]!.name}` : ` of ${partners.length} partners`;
  const what = objectives
    .slice(0, 5)
    .map(({ name }) => name)
    .join(', ');
  return `${transactions} ${noun}${transactions === 1 ? '' : 's'}${of} ${SAID[event][transactions === 1 ? 0 : 1]}: ${what}`;
}

export function mailOf(message: Message): { subject: string; text: string } {
  const { event, policy, text, items, more, namespace, partners } = message;
  const width = Math.max(0, ...items.map(({ key }) => key.length));
  const lines = items.map(({ key, partner, objective, dueAt }) =>
    [key.padEnd(width), objective, partner, dueAt && `due ${dueAt.slice(0, 16).replace('T', ' ')} UTC`]
      .filter(Boolean)
      .join('  '),
  );
  return {
    // Keep the subject on one line, even if names contain line breaks.
    subject: `[Crossdock] ${event}: ${text}`.replaceAll(/[\r\n]+/g, ' ').slice(0, 200),
    text: [
      `${text}.`,
      '',
      ...(partners.length > 1
        ? [partners.map(({ name, transactions }) => `${name} ${transactions}`).join(', '), '']
        : []),
      ...lines,
      ...(more > 0 ? [`… and ${more} more`] : []),
      '',
      `SLAPolicy ${policy}, namespace ${namespace}. Run "crossdock sla" to see what is late now.`,
      '',
    ].join('\n'),
  };
}

/** The number of transactions that are currently late or at risk, for one objective and partner. */
export interface Firing {
  objective: string;
  partner: string;
  severity: string;
  event: 'Breach' | 'Warning';
  transactions: number;
  /** Epoch ms. */
  since: number;
  example?: string;
}

/**
 * Builds alerts for Alertmanager's API v2; an entry with 0 transactions resolves its alert. Label cardinality is
 * bounded by the objectives and partners.
 */
export function alertsOf(
  { namespace, policy, keyName }: { namespace: string; policy: string; keyName: string },
  firing: readonly Firing[],
  now: number,
  lastsMs: number,
): object[] {
  return firing.map(({ objective, partner, severity, event, transactions, since, example }) => ({
    labels: {
      alertname: event === 'Breach' ? 'CrossdockObjectiveBreached' : 'CrossdockObjectiveAtRisk',
      namespace,
      policy,
      objective,
      ...(partner !== '' && { partner }),
      severity: severity.toLowerCase(),
    },
    annotations: {
      summary: textOf(
        transactions === 0 ? 'Recovery' : event,
        transactions,
        keyName,
        partner === '' ? [] : [{ name: partner, transactions }],
        [{ name: objective, transactions }],
      ),
      example,
    },
    startsAt: new Date(Math.min(since, now)).toISOString(),
    endsAt: new Date(transactions === 0 ? now : now + lastsMs).toISOString(),
  }));
}
