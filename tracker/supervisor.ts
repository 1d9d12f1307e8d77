/** Keeps a namespace's tracker running with the current broker credentials, and restarts it when they are rotated. */
import { isDeepStrictEqual } from 'node:util';
import type pg from 'pg';
import { connectBroker } from '../runtime/broker/amqp.ts';
import type { Secrets } from '../runtime/connectors/connector.ts';
import type { Log } from '../runtime/telemetry/log.ts';
import { ActError, type Office } from './acts/contract.ts';
import { type NamespaceTracker, startNamespaceTracker } from './namespace-tracker.ts';
import type { TrackerPlan } from './plan.ts';

interface BrokerAccess {
  /** amqp[s]://user:password@host/vhost. Never logged. */
  uri: string;
  ca?: string;
}

export class Supervisor {
  readonly namespace: string;
  readonly #database: pg.Pool;
  readonly #log: Log;
  readonly #secrets: Secrets | undefined;
  #access: BrokerAccess | undefined;
  #over = new AbortController();
  #turn: Promise<void> = Promise.resolve();
  #tracker: NamespaceTracker | undefined;
  #plan: TrackerPlan | undefined;
  #trouble: string | undefined = 'no access to the broker yet';
  readonly #fenced = Promise.withResolvers<void>();

  constructor(namespace: string, database: pg.Pool, log: Log, secrets?: Secrets) {
    this.namespace = namespace;
    this.#database = database;
    this.#log = log;
    this.#secrets = secrets;
  }

  get trouble(): string | undefined {
    return this.#tracker ? this.#tracker.trouble : this.#trouble;
  }
  /** Undefined until the first plan arrives. */
  get plan(): TrackerPlan | undefined {
    return this.#plan;
  }
  get behind(): number {
    return this.#tracker?.behind ?? 0;
  }
  get lagMs(): number {
    return this.#tracker?.lagMs ?? 0;
  }
  get untilCutOffMs(): number | undefined {
    return this.#tracker?.untilCutOffMs;
  }
  /** For user actions. Throws an `Unavailable` ActError while there is no access to the broker. */
  get office(): Office {
    if (!this.#tracker) throw new ActError('Unavailable', this.#trouble ?? 'no access to the broker yet');
    return this.#tracker.office;
  }
  get inForce(): TrackerPlan | undefined {
    return this.#tracker?.inForce;
  }
  get failing(): ReadonlyMap<string, string> {
    return this.#tracker?.failing ?? new Map();
  }
  get blockedReplays(): ReadonlyMap<string, string> {
    return this.#tracker?.blockedReplays ?? new Map();
  }
  /** Resolves when another tracker took over. */
  get fenced(): Promise<void> {
    return this.#fenced.promise;
  }

  /** Sets the plan. Until there is one, stored transactions are left untouched. */
  usePlan(plan: TrackerPlan): void {
    this.#plan = plan;
    this.#tracker?.use(plan);
  }

  /** Switches to new broker credentials. Identical ones are ignored. */
  use(access: BrokerAccess): void {
    if (isDeepStrictEqual(access, this.#access)) return;
    this.#access = access;
    this.#over.abort();
    const over = new AbortController();
    this.#over = over;
    this.#turn = this.#turn.then(() => this.#follow(access, over.signal)).catch(() => {});
  }

  async stop(): Promise<void> {
    this.#over.abort();
    await this.#turn;
  }

  async #follow(access: BrokerAccess, over: AbortSignal): Promise<void> {
    const { namespace } = this;
    if (over.aborted) return;
    const log = this.#log;
    const broker = await connectBroker({
      ...access,
      name: `crossdock-tracker ${namespace}`,
      log,
      signal: over,
      onTrouble: (error) => {
        this.#trouble = error.message;
      },
    });
    const tracker = startNamespaceTracker({
      namespace,
      broker,
      database: this.#database,
      access,
      log,
      secrets: this.#secrets,
    });
    if (this.#plan) tracker.use(this.#plan);
    this.#tracker = tracker;
    const aborted = new Promise<void>((resolve) => over.addEventListener('abort', () => resolve(), { once: true }));
    const how = await Promise.race([tracker.ended, aborted]);
    await tracker.stop();
    await broker.close();
    this.#tracker = undefined;
    this.#trouble = 'connecting with another access to the broker';
    if (how === 'Fenced') {
      this.#trouble = 'another tracker took over';
      this.#fenced.resolve();
    }
  }
}
