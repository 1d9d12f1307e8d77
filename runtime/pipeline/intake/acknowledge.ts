/**
 * Acknowledges what partners send, if their terms require it: a 997 or 999 per X12 group, a TA1 or CONTRL per
 * interchange. Acknowledgments are delivered like any shipment (retries, control number, account), through their own
 * outbox. So are asynchronous AS2 receipts (as2.ts).
 */
import { DELIVERY } from '../../../crds/defaults.ts';
import { parseDuration } from '../../../crds/durations.ts';
import { deriveId, sha256Hex } from '../../canonical.ts';
import type { Document, Shipment } from '../../document.ts';
import { ACKNOWLEDGMENTS } from '../../names.ts';
import { traceOf } from '../../telemetry/tracing.ts';
import { type Environment, entryOf } from '../environment.ts';
import { shipmentMessage } from '../messages.ts';
import type { CompiledDestination, CompiledIntegration } from '../plan/compiled.ts';
import type { RawInterchange } from '../raw-interchange.ts';

/** The document types of acknowledgments. */
export type AcknowledgmentType = 'x12-997' | 'x12-999' | 'x12-ta1' | 'edifact-contrl';
const TYPES: readonly string[] = ['x12-997', 'x12-999', 'x12-ta1', 'edifact-contrl'] satisfies AcknowledgmentType[];
export const isAcknowledgment = (type: string): type is AcknowledgmentType => TYPES.includes(type);

/** An acknowledgment to send. They are listed in file order. */
export interface ToAcknowledge {
  type: AcknowledgmentType;
  partner: string;
  usage: 'Production' | 'Test';
  /** The control numbers being acknowledged: `interchange` and, for X12, also `group`. */
  keys: Record<string, string[]>;
  /** The input for the encoder. */
  value: unknown;
  /** CONTRL only: the syntax to write it in, if not the partner's. */
  syntax?: string | undefined;
}

/** Resolves when all are confirmed. IDs are derived, so a redelivered interchange produces the same acknowledgments. */
export async function acknowledge(
  environment: Environment,
  raw: RawInterchange,
  acknowledgments: readonly ToAcknowledge[],
): Promise<void> {
  for (const [index, { type, partner, usage, keys, value, syntax }] of acknowledgments.entries())
    await sendBack(
      environment,
      {
        id: deriveId(raw.id, 'acknowledgment', index),
        type,
        keys,
        causation: raw.id,
        receivedAt: raw.receivedAt,
        epoch: raw.epoch,
        ...traceOf(raw),
        contentType: 'application/json',
        body: Buffer.from(JSON.stringify(value)),
      },
      { partner, usage, ...(syntax && { syntax }) },
    );
}

/** Queues a response to a partner, with its own account. Resolves when that is confirmed. */
export async function sendBack(
  { broker, journal, now }: Pick<Environment, 'broker' | 'journal' | 'now'>,
  answer: Omit<Document, 'origin' | 'source' | 'bodyHash'>,
  target: Shipment['target'] & { partner: string },
): Promise<void> {
  const bodyHash = sha256Hex(answer.body);
  const document: Document = { ...answer, origin: 'system', source: ACKNOWLEDGMENTS, bodyHash };
  const { body: payload, keys, causation } = document;
  await broker.publish(
    shipmentMessage({
      document,
      integration: ACKNOWLEDGMENTS,
      destination: '',
      attempt: 1,
      keyRevision: 0,
      payload,
      target,
    }),
  );
  const detail = { [`partner/${ACKNOWLEDGMENTS}`]: target.partner };
  const more = { keys, bodyHash, subscribers: [ACKNOWLEDGMENTS], ...(causation && { causation }), detail };
  await journal.write(entryOf(document, '', 'Accepted', now(), more));
}

const destination: CompiledDestination = {
  takesLong: () => false,
  plan: { name: '', outcomes: [] },
  outcomes: [],
};

/**
 * A synthetic integration that delivers acknowledgments. It has one destination, and each shipment names its partner.
 */
export const acknowledging: CompiledIntegration = {
  takesLong: () => false,
  plan: {
    part: 'integration',
    name: ACKNOWLEDGMENTS,
    state: 'Running',
    source: {},
    destinations: [destination.plan],
    delivery: {
      retry: DELIVERY.retry,
      backoffPolicy: DELIVERY.backoffPolicy,
      backoffDelayMs: parseDuration(DELIVERY.backoffDelay)!,
      backoffMaxMs: parseDuration(DELIVERY.backoffMax)!,
      timeoutMs: parseDuration(DELIVERY.timeout)!,
    },
    queues: { inbox: [], outbox: {} },
  },
  hash: '',
  generation: 0,
  source: {},
  types: new Map(),
  tables: {},
  destinations: new Map([['', destination]]),
};
