import { expect, it } from 'vitest';
import type { Document } from '../../document.ts';
import { compileExpression, NO_CONTEXT } from '../../mapping/compile.ts';
import type { Environment, InForce } from '../environment.ts';
import { shipmentTo } from '../inbox/shipment.ts';
import { answering } from '../tables/lookups.ts';
import type { CompiledDestination } from './compiled.ts';
import type { IdentifierKind } from './identifiers.ts';

const partner = (name: string, codes: Record<string, string>) => {
  const identifiers = Object.entries(codes).map(([system, value]) => ({ scheme: 'System', system, value }));
  return [name, { plan: { name, identifiers } }] as const;
};
const inForce = {
  partners: new Map([partner('acme', { erp: '7', tms: '7', wms: '100' }), partner('nordic', { erp: '100' })]),
} as unknown as InForce;
const ANY = { scheme: 'System' };
const ERP = { ...ANY, system: 'erp' };

it('a document goes to the one partner that its identifier names, and to none of several', async () => {
  const receiver = async (identifier: IdentifierKind, code: string) => {
    const to = { plan: { partner: { identifier } }, partner: compileExpression('$', 'test') } as CompiledDestination;
    return (await shipmentTo(inForce, 'orders', to, {} as Document, () => code, NO_CONTEXT)).target.partner;
  };
  expect([await receiver(ERP, '100'), await receiver(ANY, '7')]).toEqual(['nordic', 'acme']);
  await expect(receiver(ANY, '100')).rejects.toMatchObject({ code: 'partner.ambiguous' });
  await expect(receiver(ERP, '8')).rejects.toMatchObject({ code: 'partner.unknown' });
});

it('a row whose owner may be another partner is not shown', async () => {
  const sees = async (name: string, identifier: IdentifierKind) => {
    const serve = { owner: { column: 'supplier', identifier }, fields: ['supplier'] };
    const table = { key: ['order'], folding: { plan: { live: { serve } } }, get: () => ({ supplier: '100' }) };
    const ask = answering({ inForce: () => inForce, tables: { get: () => table } } as unknown as Environment);
    return 'row' in (await ask({ partner: name, table: 'orders', key: ['PO-1'], after: '', limit: 1 }));
  };
  expect([await sees('nordic', ERP), await sees('acme', ERP), await sees('acme', ANY)]).toEqual([true, false, false]);
});
