/**
 * Sends SLA notifications: batches a few seconds of notices into one message per recipient, retries until it is
 * accepted, and sends reminders while a problem lasts. A message may be delivered twice, with the same idempotency key.
 */
import type { Secrets } from '../../runtime/connectors/connector.ts';
import { inTransaction } from '../../runtime/store/transaction.ts';
import { Loop } from '../loop.ts';
import type { Place } from '../place.ts';
import type { NotifyPlan, PolicyPlan, TrackerPlan } from '../plan.ts';
import { alertsOf, type MessageEvent, messageOf, type Notice, worthTelling } from './message.ts';
import {
  type Addressed,
  dropOld,
  firingNow,
  lastTold,
  nameOf,
  nextMessages,
  openNow,
  put,
  takeNotices,
  toSend,
  type Waiting,
} from './outbox.ts';
import { handOver, recipientOf } from './recipients.ts';
import { Sender } from './send.ts';

interface NotifierOptions extends Place {
  secrets: Secrets;
  /** Notices within this window are combined into one message. */
  gatherMs?: number;
  now?: () => number;
}

const GATHER_MS = 3_000;
const TICK_MS = 500;
const RETRY_MS = 1_000;
const RETRY_MAX_MS = 300_000;
/** Undelivered messages are dropped after this time: after a day's outage they are of little use. */
const GIVE_UP_MS = 86_400_000;
/** An alert stays active for this many repeat intervals. */
const LASTS = 3;

export class Notifier {
  readonly #options: NotifierOptions;
  readonly #now: () => number;
  readonly #sender: Sender;
  readonly #loop: Loop;
  #plan: TrackerPlan | undefined;
  #lookedForOld = 0;
  /** The last delivery error, by policy and recipient. */
  readonly #failing = new Map<string, string>();
  /** Deliveries in progress, by policy and recipient, so that an unresponsive recipient does not block the others. */
  readonly #telling = new Map<string, Promise<unknown>>();

  constructor(options: NotifierOptions) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
    this.#sender = new Sender(options.secrets);
    this.#loop = new Loop((signal) => this.#turn(signal), { ...options, failure: 'notifications are not being sent' });
  }

  /** The current error, if any, that blocks all notifications. Unreachable recipients are reported in `failing`. */
  get trouble(): string | undefined {
    return this.#loop.trouble;
  }
  /** The delivery error of each policy that has a failing recipient. */
  get failing(): ReadonlyMap<string, string> {
    const policies = this.#plan?.sla?.policies ?? [];
    return new Map(
      policies.flatMap(({ name, notify }) =>
        notify.flatMap((one) => {
          const reason = this.#failing.get(nameOf(name, recipientOf(one)));
          return reason === undefined ? [] : [[name, reason] as const];
        }),
      ),
    );
  }

  use(plan: TrackerPlan): void {
    this.#plan = plan;
  }

  async stop(): Promise<void> {
    await this.#loop.stop();
    await Promise.all(this.#telling.values());
    await this.#sender.close();
  }

  async #turn(signal: AbortSignal): Promise<number> {
    const plan = this.#plan;
    if (!plan) return TICK_MS;
    const { namespace, database, gatherMs = GATHER_MS } = this.#options;
    const keyNames = new Map(plan.processes.map(({ name, keyName }) => [name, keyName]));
    await handOver(database, namespace, plan.sla, this.#now());
    for (const policy of plan.sla?.policies ?? []) {
      const keyName = keyNames.get(policy.process) ?? 'transaction';
      await inTransaction(database, async (client) => {
        const now = this.#now();
        const { notices, last } = await takeNotices(client, namespace, policy.name, now - gatherMs);
        if (notices.length === 0) return;
        const messages = policy.notify.flatMap((notify) =>
          this.#messages(policy, keyName, worthTelling(notices, notify.events), String(last), now, notify),
        );
        await put(client, namespace, messages, now);
      });
      await this.#repeat(policy, keyName);
    }
    await this.#deliver(plan, keyNames, signal);
    if (this.#now() - this.#lookedForOld < 3_600_000) return TICK_MS;
    this.#lookedForOld = this.#now();
    const repeated = (plan.sla?.policies ?? []).flatMap(({ notify }) => notify.map((one) => one.repeatEveryMs ?? 0));
    await dropOld(database, namespace, this.#now(), Math.max(0, ...repeated));
    return TICK_MS;
  }

  #messages(
    policy: PolicyPlan,
    keyName: string,
    told: ReadonlyMap<MessageEvent, readonly Notice[]>,
    salt: string,
    at: number,
    notify: NotifyPlan,
  ): Addressed[] {
    const { namespace } = this.#options;
    const recipient = recipientOf(notify);
    const about = { namespace, policy: policy.name, keyName, at, salt: `${recipient} ${salt}` };
    return [...told].map(([event, notices]) => ({
      policy: policy.name,
      recipient,
      connector: notify.connector.name,
      message: messageOf(about, event, notices),
    }));
  }

  async #repeat(policy: PolicyPlan, keyName: string): Promise<void> {
    const { namespace, database } = this.#options;
    for (const notify of policy.notify) {
      if (notify.repeatEveryMs === undefined) continue;
      const now = this.#now();
      // Alertmanager expires alerts that are not resent, so warnings are repeated too.
      const states = [
        ...(notify.events.includes('Breach') ? (['Breached'] as const) : []),
        ...(notify.alertmanager && notify.events.includes('Warning') ? (['Warning'] as const) : []),
      ];
      const told = await lastTold(database, namespace, policy.name, recipientOf(notify), states);
      if (told === undefined || now - told < notify.repeatEveryMs) continue;
      const late = await openNow(database, namespace, policy.name, states);
      if (late.length === 0) continue;
      const messages = this.#messages(policy, keyName, new Map([['Reminder', late]]), String(told), now, notify);
      await inTransaction(database, (client) => put(client, namespace, messages, now));
    }
  }

  async #deliver(plan: TrackerPlan, keyNames: ReadonlyMap<string, string>, signal: AbortSignal): Promise<void> {
    const { namespace, database, log } = this.#options;
    const due = await toSend(database, namespace, this.#now(), [...this.#telling.keys()]);
    for (const [to, messages] of Map.groupBy(due, ({ policy, recipient }) => nameOf(policy, recipient))) {
      const policy = plan.sla?.policies.find(({ name }) => name === messages[0]!.policy);
      const notify = policy?.notify.find((one) => recipientOf(one) === messages[0]!.recipient);
      // An unknown recipient was just added by a tracker with a different plan; `handOver` deals with it in the next
      // turn.
      if (!policy || !notify) continue;
      const keyName = keyNames.get(policy.process) ?? 'transaction';
      const inOrder = async () => {
        for (const one of messages) if (signal.aborted || !(await this.#tell(notify, keyName, one, signal))) return;
      };
      const told = inOrder()
        .catch(({ message }: Error) =>
          log.warn('a notification attempt could not be recorded', { namespace, error: message }),
        )
        .finally(() => this.#telling.delete(to));
      this.#telling.set(to, told);
    }
  }

  /** Makes one delivery attempt and returns whether the message was accepted. */
  async #tell(notify: NotifyPlan, keyName: string, waiting: Waiting, signal: AbortSignal): Promise<boolean> {
    const { namespace, database, log } = this.#options;
    const { policy, recipient, message, attempts, at } = waiting;
    const [to, connector] = [nameOf(policy, recipient), notify.connector.name];
    try {
      const alerts =
        notify.alertmanager &&
        alertsOf(
          { namespace, policy, keyName },
          await firingNow(database, namespace, policy, notify.events, message),
          this.#now(),
          (notify.repeatEveryMs ?? 0) * LASTS,
        );
      const refused = await this.#sender.send(notify, { message, ...(alerts && { alerts }) }, signal);
      if (refused === undefined) this.#failing.delete(to);
      else this.#failing.set(to, `${connector}: ${refused}`);
      await nextMessages(database, namespace, waiting, { sentAt: this.#now(), ...(refused && { error: refused }) });
      return true;
    } catch (cause) {
      if (signal.aborted) return false;
      const error = (cause as Error).message.slice(0, 500);
      const over = this.#now() - at > GIVE_UP_MS;
      this.#failing.set(to, `${connector}: ${error}`);
      const what = over ? 'giving up on a notification' : 'a notification was not accepted, trying again';
      log.warn(what, { namespace, policy, connector, error });
      const nextAt = this.#now() + Math.min(RETRY_MAX_MS, RETRY_MS * 2 ** Math.min(attempts, 20));
      await nextMessages(database, namespace, waiting, { error, ...(!over && { nextAt }) });
      return false;
    }
  }
}
