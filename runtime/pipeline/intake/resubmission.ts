/**
 * Edited documents. A user sends a canonical body through INTAKE as a new document, which is checked like any other. A
 * failure is journaled as `Rejected`, because the user is waiting for the result and a dead letter would have nothing
 * to preserve.
 */
import type { Delivery, OutgoingMessage } from '../../broker/broker.ts';
import { DocumentError } from '../../errors.ts';
import { decodeJson } from '../../formats/json/json.ts';
import { INTAKE, retryStep, WORK } from '../../names.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import { type Environment, entryOf, type InForce } from '../environment.ts';
import type { CompiledType } from '../plan/compiled.ts';
import { accept, type Origin, toCanonical, undecodable } from './accept.ts';
import { errorsOf } from './units.ts';

export interface Resubmission {
  /** Derived from the edited document and the hash of its new body. */
  id: string;
  /** Changes each time the same edit is resubmitted after a refusal. */
  epoch: number;
  type: string;
  origin: 'partner' | 'system';
  source: string;
  receivedAt: number;
  /** The original document, which holds the claim on its revision. */
  causation: string;
  /** The document that the user edited. */
  edited: string;
  by: string;
  reason: string;
  body: Buffer;
}

const WAIT_STEP = '5s';
const HEADER = 'crossdock-resubmission';

export const isResubmission = ({ headers }: Pick<Delivery, 'headers'>): boolean => headers[HEADER] !== undefined;

export const resubmissionMessage = ({ body, ...about }: Resubmission): OutgoingMessage => ({
  exchange: WORK,
  routingKey: INTAKE,
  messageId: about.id,
  contentType: 'application/json',
  timestamp: about.receivedAt,
  headers: {
    'ce-id': about.id,
    'ce-source': '/resubmission',
    'ce-time': new Date(about.receivedAt).toISOString(),
    'crossdock-epoch': about.epoch,
    [HEADER]: Buffer.from(JSON.stringify(about)).toString('base64url'),
  },
  body,
});

/** Processes one resubmission from INTAKE. Resolves when its outcome is confirmed. */
export async function takeResubmission(environment: Environment, delivery: Delivery): Promise<void> {
  const { broker, journal, metrics, now, tables, inForce } = environment;
  const { headers, body, contentType, messageId } = delivery;
  const about = JSON.parse(Buffer.from(String(headers[HEADER]), 'base64url').toString()) as Omit<Resubmission, 'body'>;
  const { id, epoch, type, origin, source, receivedAt, causation, edited, by, reason } = about;
  const detail = { edited };
  let made: Awaited<ReturnType<typeof toCanonical>> | undefined;
  try {
    const { value, problems } = decodeJson(body);
    if (errorsOf(problems).length > 0) throw undecodable(errorsOf(problems));
    const compiled = typeOf(inForce(), type, origin, source);
    if (!compiled) throw gone(type);
    const beginning: Origin = { id, receivedAt, epoch, causation };
    made = await toCanonical(value, { origin, source, type: compiled }, beginning, tables, inForce().neededKeys);
    await accept(environment, made, { detail, by, reason, queued: true });
  } catch (error) {
    if (error instanceof StoreUnavailableError) {
      const again = { headers: { ...headers }, body, contentType, ...(messageId && { messageId }) };
      return broker.publish({ ...again, exchange: retryStep(WAIT_STEP), routingKey: INTAKE });
    }
    if (!(error instanceof DocumentError)) throw error;
    if (made) await tables.release([made.document]);
    const { class: errorClass, code, message, violations } = error;
    await journal.write(
      entryOf({ id, type, origin, source, epoch }, '', 'Rejected', now(), {
        ...{ causation, detail, by, reason },
        error: { class: errorClass, code, message, violations: violations.slice(0, 10) },
      }),
    );
    metrics.documents.inc({ integration: '', stage: 'intake', outcome: 'Rejected' });
  }
}

/** Finds the type as compiled for the document's sender or, failing that, for one of its readers. */
function typeOf(inForce: InForce, type: string, origin: string, source: string): CompiledType | undefined {
  const { integrations, partners } = inForce;
  const candidates = [
    ...(origin === 'partner'
      ? (partners.get(source)?.terms ?? []).map((terms) => terms.type)
      : [integrations.get(source)?.source.type]),
    ...[...integrations.values()].map(({ types }) => types.get(type)),
  ];
  return candidates.find((one) => one?.plan.type === type);
}

const gone = (type: string) =>
  new DocumentError({
    class: 'Unroutable',
    code: 'intake.noType',
    message: `no running Integration or Partner uses the document type ${type}: restore one that does`,
  });
