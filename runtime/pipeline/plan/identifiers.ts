/** Whom an identifier names. Without its qualifier or system it may name several: 100 is one supplier in the ERP, and another in the WMS. */
import type { CompiledPartner } from './compiled.ts';

export interface IdentifierKind {
  scheme: string;
  /** Absent: any. So with `system`. */
  qualifier?: string;
  system?: string;
}
type Partners = ReadonlyMap<string, CompiledPartner>;

/** Partners in force are replaced as a whole, never changed. */
const indexes = new WeakMap<Partners, Map<string, (IdentifierKind & { partner: string })[]>>();

/** Names of the partners that have this identifier. */
export function partnersNamed(partners: Partners, wanted: IdentifierKind, value: string): string[] {
  let index = indexes.get(partners);
  if (!index) {
    const all = [...partners].flatMap(([partner, { plan }]) => plan.identifiers.map((one) => ({ ...one, partner })));
    index = Map.groupBy(all, (one) => one.value);
    indexes.set(partners, index);
  }
  const fitting = index
    .get(value)
    ?.filter(
      ({ scheme, qualifier, system }) =>
        scheme === wanted.scheme &&
        (wanted.qualifier ?? qualifier) === qualifier &&
        (wanted.system ?? system) === system,
    );
  return [...new Set(fitting?.map(({ partner }) => partner))];
}
