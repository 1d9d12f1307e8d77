/** A pool's open sources: polled mailboxes and consumed queues. */
import type { Broker, Consumer } from '../../broker/broker.ts';
import { deriveId } from '../../canonical.ts';
import {
  NeverTakenError,
  type Received,
  type ReceivedLarge,
  type RunningSource,
  type Secrets,
} from '../../connectors/connector.ts';
import { openSource } from '../../connectors/registry.ts';
import { receiving } from '../../connectors/traced.ts';
import { INTAKE, ticks } from '../../names.ts';
import { type ConnectorPlan, pollIntervalOf } from '../../plan.ts';
import type { Store } from '../../store/store.ts';
import type { Log } from '../../telemetry/log.ts';
import type { TraceContext, Tracer } from '../../telemetry/tracing.ts';
import type { Environment, InForce } from '../environment.ts';
import { keyOfConnector } from '../outbox/sinks.ts';
import type { PassPoint } from '../points.ts';
import { type RawInterchange, rawMessage } from '../raw-interchange.ts';
import { tooLarge } from '../too-large.ts';
import type { WantedSource } from '../wanted.ts';
import { isReadInOrder, piecesOf, publishPieces } from './large.ts';

export interface SourcesOptions {
  broker: Broker;
  onward: Environment['onward'];
  secrets: Secrets;
  store: Pick<Store, 'lists'>;
  log: Log;
  inForce(): InForce;
  pass: PassPoint;
  /** See large.ts. */
  takeHere(piece: RawInterchange, closed: AbortSignal): Promise<void>;
  tracer?: Tracer;
  onTrouble(channel: string, error: Error): void;
  /** Called when the channel's overall health changes: with the error, or with undefined if it works. */
  onHealth(channel: string, error: Error | undefined): void;
}

interface OpenSource extends WantedSource {
  running: RunningSource;
  /** Aborted on close. The source's later results are ignored, because a replacement may already be open. */
  closing: AbortController;
  /** Why the last poll failed. */
  failure?: string;
  ticker?: NodeJS.Timeout;
  consumer?: Consumer;
}

export class Sources {
  readonly #open = new Map<string, OpenSource>();
  readonly #options: SourcesOptions;

  constructor(options: SourcesOptions) {
    this.#options = options;
  }

  /** Opens and closes sources to match `wanted`, which is keyed by channel. Returns those that could not be opened. */
  async become(wanted: ReadonlyMap<string, WantedSource>): Promise<{ channel: string; error: Error }[]> {
    for (const [channel, { connector }] of this.#open) {
      const next = wanted.get(channel);
      if (!next || keyOfConnector(next.connector) !== keyOfConnector(connector)) await this.#close(channel);
    }
    const failures: { channel: string; error: Error }[] = [];
    for (const source of wanted.values())
      if (!this.#open.has(source.channel))
        await this.#start(source).catch((error: Error) => failures.push({ channel: source.channel, error }));
    return failures;
  }

  /** Receives data posted for a channel. Rejects if the channel is not open, for example while it is on hold. */
  async receive(channel: string, received: Received): Promise<void> {
    const source = this.#open.get(channel);
    if (!source) throw new Error(`${channel} is not open`);
    await this.#receive(source, received);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#open.keys()].map((channel) => this.#close(channel)));
  }

  async #start(wanted: WantedSource): Promise<void> {
    const { secrets, store, log, onTrouble } = this.#options;
    const { channel, connector } = wanted;
    const trouble = (error: Error) => {
      log.warn('source in trouble', { connector: connector.name, error: error.message });
      onTrouble(channel, error);
    };
    const closing = new AbortController();
    const running = await openSource(connector, secrets, store.lists).start(
      (received) => this.#receive(wanted, received),
      trouble,
      (large) => this.#receiveLarge(wanted, large, closing.signal),
    );
    const source: OpenSource = { ...wanted, running, closing };
    try {
      if (running.poll) await this.#tick(source, running.poll.bind(running));
    } catch (error) {
      closing.abort();
      await running.stop();
      throw error;
    }
    this.#open.set(channel, source);
  }

  /**
   * Ticks elect the poller: every runtime sends them, and the queue's single active consumer receives them and polls.
   */
  async #tick(source: OpenSource, poll: () => Promise<void>): Promise<void> {
    const { broker, log } = this.#options;
    const queue = ticks(source.connector.name);
    source.consumer = await broker.consume({
      queue,
      prefetch: 1,
      onDelivery: async (delivery) => {
        this.#tell(
          source,
          await poll().then(
            () => undefined,
            (error: Error) => error,
          ),
        );
        delivery.ack();
      },
      onTrouble: (error) => log.warn('polling interrupted', { queue, error: error.message }),
    });
    const intervalMs = pollIntervalOf(source.connector)!;
    const tick = () => {
      // A lost tick is harmless, because another follows. A tick expires after one interval.
      const message = { exchange: '', routingKey: queue, body: Buffer.alloc(0), contentType: 'text/plain' };
      void broker.publish({ ...message, persistent: false, expiration: intervalMs }).catch(() => {});
    };
    tick();
    source.ticker = setInterval(tick, intervalMs);
  }

  #tell(source: OpenSource, error: Error | undefined): void {
    if (source.closing.signal.aborted || source.failure === error?.message) return;
    if (error) source.failure = error.message;
    else delete source.failure;
    if (error) this.#options.log.warn('channel cannot be read', { channel: source.channel, error: error.message });
    else this.#options.log.info('channel can be read again', { channel: source.channel });
    this.#options.onHealth(source.channel, error);
  }

  /**
   * Resolves when the broker has the bytes, or everything produced from them. Only then does the source archive or ack.
   */
  #receive({ channel, connector }: WantedSource, received: Received): Promise<void> {
    const { identity, label, contentType, body, hash, queued } = received;
    const { onward, broker } = this.#options;
    const id = deriveId(connector.name, ...identity);
    return this.#traced(connector, id, received.trace, (context) => {
      const raw = { id, channel, label, receivedAt: Date.now(), epoch: 0, contentType, body, hash, ...context };
      return queued ? Promise.resolve(onward(INTAKE, { raw }, queued)) : broker.publish(rawMessage(raw));
    }).then(this.#confirmed, refused);
  }

  readonly #confirmed = (): void => this.#options.pass('source.confirmed');

  /**
   * Receives a file in pieces. Resolves when the broker has all pieces, or everything produced from them. Returns false
   * if the file must be accepted whole.
   */
  async #receiveLarge(
    { channel, connector }: WantedSource,
    large: ReceivedLarge,
    closed: AbortSignal,
  ): Promise<boolean> {
    const { identity, label, contentType, head, read } = large;
    const id = deriveId(connector.name, ...identity);
    const file = { id, channel, label, receivedAt: Date.now(), epoch: 0, contentType, head, read };
    const taken = await this.#traced(connector, id, undefined, async (context) => {
      const inForce = this.#options.inForce();
      const pieces = piecesOf(inForce, { ...file, ...context });
      if (!pieces) return false;
      if (isReadInOrder(inForce, connector.name)) {
        for await (const piece of pieces) await this.#options.takeHere(piece, closed);
      } else await publishPieces(this.#options.broker, pieces);
      return true;
    });
    if (taken) this.#confirmed();
    return taken;
  }

  /** Passes `work` the trace context for its messages: a new span's if tracing is on, otherwise the sender's. */
  #traced<T>(
    connector: ConnectorPlan,
    id: string,
    sender: TraceContext | undefined,
    work: (context: TraceContext | undefined) => Promise<T>,
  ): Promise<T> {
    const { tracer } = this.#options;
    if (!tracer) return work(sender);
    const span = receiving(tracer, connector, sender);
    span.set({ 'crossdock.document.id': id });
    return work(span.context)
      .catch((error) => {
        span.fail('platform.away');
        throw error;
      })
      .finally(() => span.end());
  }

  async #close(channel: string): Promise<void> {
    const source = this.#open.get(channel);
    this.#open.delete(channel);
    clearInterval(source?.ticker);
    source?.closing.abort();
    // Clear the failure: a replacement source starts fresh and may be the fix.
    if (source?.failure !== undefined) this.#options.onHealth(channel, undefined);
    // Stop both together: the consumer waits for the current poll, which ends early when its source stops.
    await Promise.all([source?.consumer?.stop(), source?.running.stop()]);
  }
}

/** Tells the source when it is pointless to offer the data again. */
function refused(error: unknown): never {
  const refusal = tooLarge('it', error);
  throw refusal ? new NeverTakenError(refusal.message, { cause: error }) : error;
}
