/**
 * Delivers to a partner according to its terms: maps the canonical document, writes the format and envelope, and sends
 * it on the channel.
 */
import type { SinkAnswer } from '../../connectors/connector.ts';
import type { Shipment } from '../../document.ts';
import { DocumentError } from '../../errors.ts';
import { inLines } from '../../formats/edi/lines.ts';
import { contrlIn } from '../../formats/edifact/acknowledge.ts';
import { encodeEdifact } from '../../formats/edifact/encode.ts';
import type { Problem } from '../../formats/format.ts';
import { encodeX12 } from '../../formats/x12/encode.ts';
import type { Sent } from '../../journal/payload.ts';
import { NO_CONTEXT } from '../../mapping/compile.ts';
import { withRows } from '../../mapping/lookups.ts';
import type { Environment, InForce } from '../environment.ts';
import { versionOf } from '../intake/accept.ts';
import { type AcknowledgmentType, isAcknowledgment } from '../intake/acknowledge.ts';
import { encodePlain } from '../intake/plain.ts';
import { counterOf } from '../intake/received-acknowledgments.ts';
import { placeOf } from '../messages.ts';
import type { CompiledPartner, CompiledTerms } from '../plan/compiled.ts';

interface Wire {
  body: Buffer;
  contentType: string;
  fileName: string;
  detail: Record<string, string | number>;
}

interface Outgoing {
  /** For X12, the transaction set ID, such as `856`. For EDIFACT, UNH02, or `CONTRL` for an acknowledgment. */
  transaction: string;
  usage: 'Production' | 'Test';
  value: unknown;
  /** What produced the value, for error messages. */
  maker: string;
}

const TRANSACTIONS: Record<AcknowledgmentType, string> = {
  'x12-997': '997',
  'x12-999': '999',
  'x12-ta1': 'TA1',
  'edifact-contrl': 'CONTRL',
};

const acknowledgment = (type: AcknowledgmentType, { payload, target }: Shipment): Outgoing => ({
  transaction: TRANSACTIONS[type],
  usage: target.usage ?? 'Production',
  value: JSON.parse(payload.toString()),
  maker: 'The acknowledgment',
});

/** Rejects with StoreUnavailableError if a control number is needed and PostgreSQL is unavailable. */
export async function sendToPartner(
  environment: Environment,
  shipment: Shipment,
  idempotencyKey: string,
  timeoutMs: number,
): Promise<{ answer: SinkAnswer; detail: Record<string, string | number>; sent: Sent }> {
  const { document } = shipment;
  const partner = environment.inForce().partners.get(shipment.target.partner ?? '');
  if (!partner) throw unready(`Partner ${shipment.target.partner} no longer exists or is invalid`);
  if (!partner.outbound) throw unready(`Partner ${partner.plan.name} has no outbound channel`);
  const { type } = document;
  const terms = isAcknowledgment(type) ? undefined : termsFor(partner, type);
  const wire = isAcknowledgment(type)
    ? await (type === 'edifact-contrl' ? edifact : x12)(environment, partner, shipment, acknowledgment(type, shipment))
    : await byTerms(environment, partner, shipment, idempotencyKey, terms!);
  const answer = await environment.sinkOf(partner.outbound).send({
    body: wire.body,
    contentType: wire.contentType,
    idempotencyKey,
    method: 'POST',
    fileName: (await fileNameOf(partner, shipment)) ?? wire.fileName,
    routingKey: document.type,
    headers: { 'ce-id': document.id, 'ce-type': document.type },
    trace: document,
    timeoutMs: Math.min(timeoutMs, partner.outbound.timeoutMs),
  });
  const mapped = terms?.mapping && { mapping: versionOf(terms.mapping) };
  // An outbound interchange expects an acknowledgment, unless it is one itself.
  const { expectWithinMs } = partner.plan.acknowledgments;
  const expected = terms && wire.detail.control !== undefined && expectWithinMs !== undefined;
  const detail = { ...wire.detail, ...mapped, ...(expected && { acknowledgeBy: environment.now() + expectWithinMs }) };
  return { answer, detail, sent: wire };
}

/** Evaluates the file name expression. It does not apply to acknowledgments, which keep the format's default name. */
async function fileNameOf(partner: CompiledPartner, { document, payload }: Shipment): Promise<string | undefined> {
  const { fileName } = partner;
  if (!fileName || isAcknowledgment(document.type)) return undefined;
  const value: unknown = JSON.parse(payload.toString());
  const name = await withRows(() => fileName.evaluate(value, NO_CONTEXT));
  return typeof name === 'string' && name !== '' ? name : undefined;
}

function termsFor({ terms, plan: { name } }: CompiledPartner, type: string): CompiledTerms {
  const found = terms.find((one) => one.plan.direction === 'Outbound' && one.type.plan.type === type);
  if (!found) throw unready(`Partner ${name} has no terms for receiving ${type}`);
  return found;
}

async function byTerms(
  environment: Environment,
  partner: CompiledPartner,
  shipment: Shipment,
  idempotencyKey: string,
  terms: CompiledTerms,
): Promise<Wire> {
  const { document, payload } = shipment;
  const canonical: unknown = JSON.parse(payload.toString());
  const { mapping } = terms;
  const value = mapping ? await withRows(() => mapping.write(canonical, { partner: partner.plan.name })) : canonical;
  const { usage } = terms.plan;
  const maker = `Mapping ${terms.mapping?.plan.name ?? '(none)'}`;
  if (terms.plan.x12)
    return x12(environment, partner, shipment, { transaction: terms.plan.x12.transaction, usage, value, maker });
  if (terms.plan.edifact) {
    const { message, association } = terms.plan.edifact;
    const [directory = '', release = ''] = partner.plan.edifact?.directory.split('.') ?? [];
    const transaction = [message, directory, release, 'UN', ...(association ? [association] : [])].join(':');
    return edifact(environment, partner, shipment, { transaction, usage, value, maker });
  }
  const { body, contentType, extension, problems } = encodePlain(terms.plan, value);
  expectSound(problems, maker, terms.type.plan.name);
  return {
    body,
    contentType,
    fileName: `${document.type}-${idempotencyKey}.${extension}`,
    detail: warningsOf(problems),
  };
}

/**
 * The interchange's control number and time are stored per document and destination, so every retry writes the same
 * bytes.
 */
async function x12(
  { inForce, store }: Environment,
  partner: CompiledPartner,
  shipment: Shipment,
  { transaction, usage, value, maker }: Outgoing,
): Promise<Wire> {
  const { document } = shipment;
  const { x12: envelope } = partner.plan;
  if (!envelope) throw unready(`Partner ${partner.plan.name} has terms in X12 but no x12 section`);
  const sender = x12Identifier(inForce().organization, usage, 'The Organization');
  const receiver = x12Identifier(partner.plan, usage, `Partner ${partner.plan.name}`);
  const counter = counterOf('x12', sender, receiver);
  const { number: control, at } = await store.controlNumber(counter, document.id, placeOf(shipment));
  const { bytes, problems } = encodeX12(
    {
      sender,
      receiver,
      usage,
      version: envelope.version,
      control,
      groupControl: control,
      at,
      delimiters: envelope.delimiters,
      encoding: envelope.encoding,
    },
    transaction === 'TA1' ? [] : [{ id: transaction, value }],
    transaction === 'TA1' ? [value as Record<string, string>] : [],
  );
  expectSound(problems, maker, `X12 ${transaction}`);
  return {
    body: inLines(bytes, envelope.lineLength),
    contentType: 'application/EDI-X12',
    fileName: `${transaction}-${String(control).padStart(9, '0')}.edi`,
    detail: { control, transaction, ...warningsOf(problems) },
  };
}

/** As for X12: a retry writes the same bytes. */
async function edifact(
  { inForce, store }: Environment,
  partner: CompiledPartner,
  shipment: Shipment,
  { transaction, usage, value, maker }: Outgoing,
): Promise<Wire> {
  const { document } = shipment;
  const { edifact: envelope } = partner.plan;
  if (!envelope) throw unready(`Partner ${partner.plan.name} has terms in EDIFACT but no edifact section`);
  const sender = edifactIdentifier(inForce().organization, usage, 'The Organization');
  const receiver = edifactIdentifier(partner.plan, usage, `Partner ${partner.plan.name}`);
  const counter = counterOf('edifact', sender, receiver);
  const { number: control, at } = await store.controlNumber(counter, document.id, placeOf(shipment));
  const [message = ''] = transaction.split(':');
  const syntax = shipment.target.syntax ?? envelope.syntax;
  const { bytes, problems } = encodeEdifact(
    { sender, receiver, usage, syntax, control: String(control), at, application: message },
    [{ type: transaction === 'CONTRL' ? contrlIn(syntax) : transaction, value }],
  );
  expectSound(problems, maker, `EDIFACT ${message}`);
  return {
    body: inLines(bytes, envelope.lineLength),
    contentType: 'application/EDIFACT',
    fileName: `${message}-${control}.edi`,
    detail: { control, transaction: message, ...warningsOf(problems) },
  };
}

function expectSound(problems: Problem[], maker: string, what: string): void {
  const errors = problems.filter(({ severity }) => severity === 'Error');
  if (errors.length > 0)
    throw new DocumentError({
      class: 'MappingFailed',
      code: errors[0]!.code,
      message: `${maker} did not produce a valid ${what}: ${errors[0]!.message}`,
      violations: errors.slice(0, 20).map(({ code, message, place }) => ({ code, message, place })),
    });
}

/** For the journal: what the encoder changed, or wrote although the partner may reject it. */
function warningsOf(problems: readonly Problem[]): Wire['detail'] {
  if (!problems[0]) return {};
  const { message, place } = problems[0];
  // In EDI, a path begins with the transaction's index in the interchange.
  const where = place.path ? ` (at ${place.path.replace(/^\/0(?=\/[A-Z])/, '')})` : '';
  return { warnings: problems.length, warning: `${message}${where}`.slice(0, 300) };
}

type Identified = Pick<InForce['organization'], 'identifiers'>;

/**
 * Uses an EDIFACT identifier or else the GLN (qualifier 14), preferring the one for this usage. Tests are also marked
 * in the envelope.
 */
function edifactIdentifier({ identifiers }: Identified, usage: 'Production' | 'Test', whose: string) {
  const ofScheme = (scheme: string) => {
    const all = identifiers.filter((id) => id.scheme === scheme);
    return all.find((id) => id.usage === usage) ?? all[0];
  };
  const found = ofScheme('EDIFACT');
  if (found) return { qualifier: found.qualifier ?? '', value: found.value };
  const gln = ofScheme('GLN');
  if (!gln) throw unready(`${whose} has neither an EDIFACT identifier nor a GLN`);
  return { qualifier: '14', value: gln.value };
}

/** Without a test identifier, tests use the production one; the envelope still marks them as tests. */
function x12Identifier(
  { identifiers }: Identified,
  usage: 'Production' | 'Test',
  whose: string,
): { qualifier: string; value: string } {
  const known = identifiers.filter((id) => id.scheme === 'X12');
  const found = known.find((id) => id.usage === usage) ?? (usage === 'Test' ? known[0] : undefined);
  if (!found) throw unready(`${whose} has no X12 identifier for usage ${usage}`);
  return { qualifier: found.qualifier ?? 'ZZ', value: found.value };
}

/** An error for incomplete configuration. A person fixes it and then releases the parked document. */
const unready = (message: string) =>
  new DocumentError({
    class: 'ReferenceDataMissing',
    code: 'partner.terms',
    message,
  });
