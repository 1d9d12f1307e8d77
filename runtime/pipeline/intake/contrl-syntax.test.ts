/** The syntax of a CONTRL, from the inbound UNB through the queued shipment to the bytes sent. */
import { expect, it } from 'vitest';
import type { Environment } from '../environment.ts';
import { readShipment } from '../messages.ts';
import { sendToPartner } from '../outbox/partner.ts';
import type { CompiledPartner } from '../plan/compiled.ts';
import { acknowledge } from './acknowledge.ts';
import { edifactUnits } from './edi.ts';

const partner = {
  plan: {
    name: 'acme',
    identifiers: [{ scheme: 'EDIFACT', value: 'ACME' }],
    edifact: { syntax: 'UNOC:3', envelopeErrors: 'Warn' },
    acknowledgments: { send: 'Functional' },
  },
  inbound: { name: 'box' },
  outbound: { timeoutMs: 1000 },
  terms: [],
} as unknown as CompiledPartner;

async function answerTo(syntax: string, reference = '7'): Promise<string> {
  const queued: Parameters<typeof readShipment>[0][] = [];
  const environment = {
    inForce: () => ({
      partners: new Map([['acme', partner]]),
      organization: { identifiers: [{ scheme: 'EDIFACT', value: 'US' }] },
    }),
    broker: { publish: async (message: never) => queued.push(message) },
    journal: { write: async () => {} },
    store: { controlNumber: async () => ({ number: 1, at: new Date('2026-11-20T06:15:00Z') }) },
    sinkOf: () => ({ send: async () => ({ kind: 'Delivered' }) }),
    now: () => 0,
  } as unknown as Environment;
  const message = "UNH+1+ORDERS:D:96A:UN'BGM+220+1+9'DTM+137:20261120:102'UNS+S'UNT+5+1'";
  const body = Buffer.from(`UNB+${syntax}+ACME+US+261120:0600+${reference}'${message}UNZ+1+${reference}'`);
  const raw = { id: 'file', channel: 'connector/box', label: 'a.edi', receivedAt: 0, epoch: 0, contentType: '', body };
  await acknowledge(environment, raw, edifactUnits(raw, [partner], []).toAcknowledge);
  return (await sendToPartner(environment, readShipment(queued[0]!), 'k', 1000)).sent.body.toString();
}

it.each([
  ['UNOC:4', "UNB+UNOC:4+US+ACME+20261120:0615+1++CONTRL'UNH+1+CONTRL:4:1:UN'"],
  ['UNOA:2', "UNB+UNOA:2+US+ACME+261120:0615+1++CONTRL'UNH+1+CONTRL:D:3:UN'"],
])('an interchange in %s is answered in that syntax', async (syntax, start) => {
  expect(await answerTo(syntax)).toContain(start);
});

it("a reference is repeated even if the Partner's character set lacks its letters", async () => {
  expect(await answerTo('UNOY:4', 'Ж7')).toContain("'UCI+Ж7+ACME+US+7'");
});

it.each(['UNOA', 'UNOA:5', 'UNOX:4', 'KECA:3'])(
  "%s cannot be written, so the Partner's syntax is used",
  async (syntax) => {
    expect(await answerTo(syntax)).toMatch(/^UNB\+UNOC:3\+/);
  },
);
