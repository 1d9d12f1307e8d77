/** Builds a document's shipment for one destination: its target and mapped body. */
import type { Document, Shipment } from '../../document.ts';
import { DocumentError } from '../../errors.ts';
import type { MappingContext } from '../../mapping/mapping.ts';
import type { InForce } from '../environment.ts';
import { MAX_HEADER_VALUE } from '../headers.ts';
import type { CompiledDestination } from '../plan/compiled.ts';
import { type IdentifierKind, partnersNamed } from '../plan/identifiers.ts';

/** Call only inside `withRows`. `read` returns the parsed body of the document. */
export function shipmentTo(
  inForce: InForce,
  integration: string,
  destination: CompiledDestination,
  document: Document,
  read: () => unknown,
  context: MappingContext,
): Shipment {
  const { plan, path, fileName, routingKey, partner, mapping } = destination;
  const target: Shipment['target'] = {};
  if (path) target.path = text(path.evaluate(read(), context), 'pathExpression');
  else if (plan.system?.http?.path) target.path = plan.system.http.path;
  if (fileName) target.fileName = text(fileName.evaluate(read(), context), 'fileNameExpression');
  if (routingKey) target.routingKey = text(routingKey.evaluate(read(), context), 'routingKeyExpression');
  else if (plan.system?.amqp?.routingKey) target.routingKey = plan.system.amqp.routingKey;
  if (partner)
    target.partner = partnerBy(
      inForce,
      plan.partner!.identifier,
      text(partner.evaluate(read(), context), 'partner expression'),
    );
  const payload = mapping ? mapping.json(read(), context.bindings ?? {}) : document.body;
  const shipment: Shipment = {
    document,
    integration,
    destination: plan.name,
    attempt: 1,
    keyRevision: 0,
    payload,
    target,
  };
  if (!mapping) shipment.payloadHash = document.bodyHash;
  return shipment;
}

function text(value: unknown, what: string): string {
  if (typeof value === 'string' && value.length > MAX_HEADER_VALUE)
    throw new DocumentError({
      class: 'MappingFailed',
      code: 'target.tooLong',
      message: `The ${what} returned ${value.length} characters, but at most ${MAX_HEADER_VALUE} are allowed`,
    });
  if (typeof value === 'string' && value !== '') return value;
  if (typeof value === 'number') return String(value);
  throw new DocumentError({
    class: 'MappingFailed',
    code: 'target.empty',
    message: `The ${what} returned ${value === undefined ? 'nothing' : JSON.stringify(value).slice(0, 80)}, but a string is required`,
  });
}

function partnerBy({ partners }: InForce, identifier: IdentifierKind, value: string): string {
  const named = partnersNamed(partners, identifier, value);
  if (named.length === 1) return named[0]!;
  if (named.length > 1)
    throw new DocumentError({
      class: 'Unroutable',
      code: 'partner.ambiguous',
      message: `The identifier ${identifier.scheme} "${value}" belongs to ${named.join(' and ')}: set the system or qualifier in the destination's partner.identifier`,
    });
  const of = identifier.system ?? identifier.qualifier;
  throw new DocumentError({
    class: 'ReferenceDataMissing',
    code: 'partner.unknown',
    message: `No Partner has the identifier ${identifier.scheme}${of ? ` ${of}` : ''} "${value}"`,
  });
}
