/**
 * One runtime in a namespace's pool. It holds the active plan, keeps the matching consumers and sources open, and
 * reports its state. A new plan is applied without a restart: unchanged parts keep running, and each document finishes
 * on the version that it started with.
 */
import type { Broker } from '../broker/broker.ts';
import { within } from '../broker/common.ts';
import type { Secrets } from '../connectors/connector.ts';
import type { Endpoints, TakeAs2 } from '../ingress/contract.ts';
import type { Journal } from '../journal/entry.ts';
import type { Archive } from '../journal/payload.ts';
import type { Plan } from '../plan.ts';
import { indexHash } from '../published.ts';
import type { RuntimeState } from '../state.ts';
import type { Store } from '../store/store.ts';
import { NO_TABLES, type Tables } from '../tables/tables.ts';
import type { Log } from '../telemetry/log.ts';
import type { Metrics } from '../telemetry/metrics.ts';
import type { Tracer } from '../telemetry/tracing.ts';
import { Consumers } from './consumers.ts';
import { type Environment, platformTrouble, type RuntimeEnvironment } from './environment.ts';
import { Fair } from './fair.ts';
import { Handler } from './handler.ts';
import { Health } from './health.ts';
import { as2Desk } from './intake/as2.ts';
import { takeHere } from './intake/large.ts';
import { acceptor } from './intake/post.ts';
import { Sources } from './intake/sources.ts';
import { Onward } from './onward.ts';
import { InOrder } from './ordering/in-order.ts';
import type { OrderedWork } from './ordering/task.ts';
import { Sinks } from './outbox/sinks.ts';
import { type Activation, activate, NOTHING_IN_FORCE } from './plan/activation.ts';
import { PlanCompiler } from './plan/compiler.ts';
import { PASS } from './points.ts';
import { Quarantine } from './quarantine.ts';
import { rootOfChannel } from './report.ts';
import { TableKeeper } from './tables/keeper.ts';
import { answering } from './tables/lookups.ts';
import { endpointsOf, rootOf, wantedConsumers, wantedSources } from './wanted.ts';

export interface PoolOptions {
  namespace: string;
  /** Name of the RuntimePool; absent: the default one. */
  pool?: string;
  /** Unique among the pool's runtimes. */
  pod: string;
  broker: Broker;
  journal: Journal;
  archive: Archive;
  store: Store;
  /** Live tables. Without this, the plan's live tables are empty. */
  tables?: Tables;
  secrets: Secrets;
  log: Log;
  metrics: Metrics;
  tracer?: Tracer;
  /** Called when the HTTP endpoints change. */
  onEndpoints(endpoints: Endpoints): void;
  /** For tests of the guarantees; see Environment. */
  guards?: Guards;
}
export type Guards = Partial<Pick<Environment, 'ackAfterConfirm' | 'pass'>>;

/** Extra time for cleanup after the grace period. */
const CLOSE_MS = 5_000;
/** Delay before retrying a queue that does not exist yet or a source that could not be opened. */
const REOPEN_DELAY_MS = 3_000;

export class Pool {
  /** Accepts documents posted over HTTP. */
  readonly accept: ReturnType<typeof acceptor>;
  /** Accepts AS2 messages. */
  readonly as2: TakeAs2;
  /** Answers partners' table queries. */
  readonly ask: ReturnType<typeof answering>;
  readonly #options: PoolOptions;
  readonly #compiler: PlanCompiler;
  #activation: Activation = { inForce: NOTHING_IN_FORCE, refusals: new Map() };
  /** Hash of the plan's index. */
  #index = '';
  readonly #health = new Health();
  readonly #consumers: Consumers;
  readonly #inOrder: InOrder;
  readonly #sources: Sources;
  readonly #sinks: Sinks;
  readonly #tables: Tables;
  readonly #tableKeeper: TableKeeper;
  #turn: Promise<void> = Promise.resolve();
  #timer: NodeJS.Timeout | undefined;
  #stopping = false;

  constructor(options: PoolOptions) {
    this.#options = options;
    this.#tables = options.tables ?? NO_TABLES;
    const inForce = () => this.#activation.inForce;
    const pass = options.guards?.pass ?? PASS;
    const onward = new Onward(options.broker);
    const fair = new Fair();
    const environment: RuntimeEnvironment = {
      ...options,
      inForce,
      pass,
      ackAfterConfirm: options.guards?.ackAfterConfirm ?? true,
      onward: onward.pass.bind(onward),
      turn: (root) => fair.turn(root),
      isFull: () => fair.isFull,
      tables: this.#tables,
      standing: (table) => this.#compiler.standing(table),
      sinkOf: (connector) => this.#sinks.of(connector),
      trouble: (root, error) => this.#health.trouble(root, error),
      failing: this.#health.failing,
      now: Date.now,
      random: Math.random,
    };
    this.#compiler = new PlanCompiler((plan) => this.#tables.handle(plan));
    const quarantine = new Quarantine(options.store.attempts);
    const handler = new Handler(environment, quarantine);
    this.#inOrder = new InOrder(environment, quarantine, {
      renew: (queue) =>
        void this.#inTurn(async () => {
          await this.#consumers.handOver(queue);
          await this.#reconcile();
        }),
      onChange: () => this.#health.changed(),
    });
    this.#consumers = new Consumers({
      ...options,
      inForce,
      onward,
      fair,
      take: ({ work, inOrder }, delivery) =>
        inOrder ? this.#inOrder.take(work as OrderedWork, delivery) : handler.take(work, delivery),
      start: (work, delivery) => handler.start(work, delivery),
    });
    this.#sources = new Sources({
      ...options,
      inForce,
      pass,
      onward: environment.onward,
      takeHere: (piece, closed) => takeHere(piece, (delivery) => handler.take({ stage: 'intake' }, delivery), closed),
      onHealth: (channel, error) => this.#health.ofChannel(channel, error),
      onTrouble: (channel, { message }) => {
        const root = rootOfChannel(this.#activation, channel);
        this.#health.trouble(root, { class: 'DecodeFailed', code: 'source.trouble', message });
      },
    });
    this.#sinks = new Sinks(options.secrets, {
      metrics: options.metrics,
      receipts: options.store.receipts,
      ...(options.tracer && { tracer: options.tracer }),
    });
    this.#tableKeeper = new TableKeeper(environment);
    this.#tables.onLead((database, tables) => this.#tableKeeper.turn(database, tables));
    this.#tables.onTrouble(() => this.#health.changed());
    this.accept = acceptor(environment);
    this.as2 = as2Desk(environment, (channel, received) => this.#sources.receive(channel, received));
    this.ask = answering(environment);
  }

  /** Activates a plan. Resolves when its consumers and sources are open. Calls run one after another. */
  apply(plan: Plan): Promise<void> {
    return this.#inTurn(async () => {
      this.#activation = await activate(this.#compiler, plan, this.#activation.inForce);
      this.#tables.use(this.#activation.inForce.tables, this.#compiler.hasTables);
      for (const [root, { message }] of this.#activation.refusals)
        this.#options.log.error('new version refused, the last good one stays', { root, reason: message });
      this.#index = indexHash(plan.index);
      await this.#reconcile();
      this.#health.changed();
    });
  }

  get state(): RuntimeState {
    const { pod, pool, secrets } = this.#options;
    const versions = secrets.versions?.();
    const blocked = this.#inOrder.waiting.longest();
    return {
      revision: this.#health.revision,
      pod,
      index: this.#index,
      roots: this.#health.rootStates(this.#activation, this.#tables, blocked),
      ...(pool !== undefined && { pool }),
      ...(versions && { secrets: versions }),
    };
  }

  /** The state once its revision is above `after`, or when the signal aborts. */
  async stateAfter(after: number | undefined, signal: AbortSignal): Promise<RuntimeState> {
    if (after !== undefined) await this.#health.changeOf(after, signal);
    return this.state;
  }

  /** The reasons why the runtime is not ready; empty if it is. */
  get unready(): string[] {
    const reasons: string[] = [];
    if (this.#index === '') reasons.push('no plan yet');
    const trouble = platformTrouble(this.#options);
    if (trouble !== undefined) reasons.push(trouble);
    if (this.#stopping) reasons.push('stopping');
    return reasons;
  }

  /**
   * Stops taking new work, finishes work in flight (for at most `graceMs`) and closes the sinks. The caller closes the
   * broker.
   */
  async stop(graceMs = 20_000): Promise<void> {
    this.#stopping = true;
    this.#health.failing.stop();
    const stopped = this.#inTurn(async () => {
      clearTimeout(this.#timer);
      this.#inOrder.stop();
      // Close both at once, so that a slow source, such as a hanging poll, does not leave consumers taking work until
      // the process is killed.
      await Promise.all([this.#consumers.close(graceMs), within(this.#sources.close(), graceMs)]);
      await this.#tableKeeper.stop();
      await this.#sinks.close();
    });
    // Limit the wait: a plan activation in progress may be blocked on an unavailable broker.
    await within(stopped, graceMs + CLOSE_MS);
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const turn = this.#turn.then(work);
    this.#turn = turn.catch(() => {});
    return turn;
  }

  /** Opens and closes consumers and sources to match the active plan and holds. */
  async #reconcile(): Promise<void> {
    if (this.#stopping) return;
    const { log, pool } = this.#options;
    const { inForce } = this.#activation;
    const now = Date.now();
    const broken = new Map<string, string>();
    this.#sinks.share(inForce);
    for (const { queue, work, error } of await this.#consumers.become(wantedConsumers(inForce, now, pool)))
      broken.set(rootOf(work), `queue ${queue} cannot be consumed: ${error.message}`);
    for (const { channel, error } of await this.#sources.become(wantedSources(inForce, now, pool)))
      broken.set(rootOfChannel(this.#activation, channel), `${channel} cannot be read: ${error.message}`);
    for (const [root, reason] of broken) log.error('cannot work', { root, reason });
    this.#health.becomeBroken(broken);
    this.#sinks.closeUnused(inForce);
    this.#options.onEndpoints(endpointsOf(inForce));
    clearTimeout(this.#timer);
    // Run again to retry whatever could not be opened, and to reopen whatever an expiring hold had closed.
    const reopen = broken.size > 0 ? now + REOPEN_DELAY_MS : Number.POSITIVE_INFINITY;
    const next = Math.min(reopen, inForce.holds.nextEnd(now) ?? Number.POSITIVE_INFINITY);
    if (next !== Number.POSITIVE_INFINITY)
      this.#timer = setTimeout(
        () => void this.#inTurn(() => this.#reconcile()),
        Math.min(next - now + 10, 2 ** 31 - 1),
      );
  }
}
