/** What goes to one destination of a document: its target and its body there. */
import type { Document, Shipment } from '../../document.ts';
import { DocumentError } from '../../errors.ts';
import { withRows } from '../../mapping/lookups.ts';
import type { MappingContext } from '../../mapping/mapping.ts';
import type { InForce } from '../environment.ts';
import type { CompiledDestination } from '../plan/compiled.ts';
import { type IdentifierKind, partnersNamed } from '../plan/identifiers.ts';

/** @param read gives the value of the document's body */
export async function shipmentTo(
  inForce: InForce,
  integration: string,
  destination: CompiledDestination,
  document: Document,
  read: () => unknown,
  context: MappingContext,
): Promise<Shipment> {
  const target: Shipment['target'] = {};
  const http = destination.plan.system?.http;
  if (destination.path)
    target.path = await text(
      withRows(() => destination.path!.evaluate(read(), context)),
      'pathExpression',
    );
  else if (http?.path) target.path = http.path;
  if (destination.fileName)
    target.fileName = await text(
      withRows(() => destination.fileName!.evaluate(read(), context)),
      'fileNameExpression',
    );
  if (destination.routingKey)
    target.routingKey = await text(
      withRows(() => destination.routingKey!.evaluate(read(), context)),
      'routingKeyExpression',
    );
  else if (destination.plan.system?.amqp?.routingKey) target.routingKey = destination.plan.system.amqp.routingKey;
  if (destination.partner)
    target.partner = partnerBy(
      inForce,
      destination.plan.partner!.identifier,
      await text(
        withRows(() => destination.partner!.evaluate(read(), context)),
        'partner expression',
      ),
    );
  const sent = destination.mapping
    ? {
        payload: Buffer.from(JSON.stringify(await destination.mapping.apply(read(), context.bindings ?? {}))),
      }
    : { payload: document.body, payloadHash: document.bodyHash };
  return { document, integration, destination: destination.plan.name, attempt: 1, keyRevision: 0, ...sent, target };
}

async function text(value: unknown, what: string): Promise<string> {
  const resolved = await value;
  if (typeof resolved === 'string' && resolved !== '') return resolved;
  if (typeof resolved === 'number') return String(resolved);
  throw new DocumentError({
    class: 'MappingFailed',
    code: 'target.empty',
    message: `The ${what} gave ${resolved === undefined ? 'nothing' : JSON.stringify(resolved).slice(0, 80)} where a text is needed`,
  });
}

function partnerBy({ partners }: InForce, identifier: IdentifierKind, value: string): string {
  const named = partnersNamed(partners, identifier, value);
  if (named.length === 1) return named[0]!;
  if (named.length > 1)
    throw new DocumentError({
      class: 'Unroutable',
      code: 'partner.ambiguous',
      message: `The identifier ${identifier.scheme} "${value}" is that of ${named.join(' and ')}: say in the destination's partner.identifier which system or qualifier is meant`,
    });
  const of = identifier.system ?? identifier.qualifier;
  throw new DocumentError({
    class: 'ReferenceDataMissing',
    code: 'partner.unknown',
    message: `No Partner has the identifier ${identifier.scheme}${of ? ` ${of}` : ''} "${value}"`,
  });
}
