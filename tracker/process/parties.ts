/** Whose a transaction is, and whose word counts in it. Pure. */
import type { ProcessPlan } from '../plan.ts';
import { bySequence, byTime, type Effective, type Fact } from './facts.ts';
import { sidesOf } from './sides.ts';

/**
 * Those of the last order that names any; where none does, those of the first document, but nobody while an order's routing may still name
 * one. Whoever only knows the key, and names it in a document of his own, is none of them: keys count up, and can be guessed.
 */
export function partnersOf(order: string | undefined, own: readonly Fact[]): string[] {
  const naming = own.filter((fact) => partiesOf(fact).length > 0);
  const orders = naming.filter(({ type }) => type === order).sort(bySequence);
  if (orders.length === 0 && own.some(({ type, unrouted }) => type === order && unrouted)) return [];
  const telling = orders.at(-1) ?? [...naming].sort(byTime)[0];
  return telling ? [...new Set(partiesOf(telling))].sort() : [];
}
const PARTNER = 'partner/';
const senderOf = ({ source }: Fact): string | undefined =>
  source.startsWith(PARTNER) ? source.slice(PARTNER.length) : undefined;
const partiesOf = (fact: Fact): string[] => [senderOf(fact) ?? [], fact.recipients ?? []].flat();

/**
 * A key belongs to the first order that names it. One of another partner, such as a second customer who counts alike, would add its lines to
 * it, and let its sender in.
 */
export function withoutRivals(
  order: string | undefined,
  key: string,
  facts: readonly Fact[],
): { known: Fact[]; problems: string[] } {
  const orders = facts.filter(({ type }) => type === order);
  const [first] = orders.filter(({ keys }) => keys.includes(key)).sort(byTime);
  const ours = orders.filter((fact) => fact.source === first?.source || senderOf(fact) === undefined);
  const parties = ours.flatMap(partiesOf);
  const rivals = first ? orders.filter((fact) => !ours.includes(fact) && !parties.includes(senderOf(fact)!)) : [];
  return {
    known: facts.filter((fact) => !rivals.includes(fact)),
    problems: rivals.map(
      (fact) =>
        `${fact.type} ${fact.id} does not count: it is from ${senderOf(fact)}, and another order already has this key`,
    ),
  };
}

/**
 * An order is confirmed, changed, shipped and invoiced by any of those whom it went to, and by no other partner; a partner's own is changed by no other. All else may
 * come from third parties: a warehouse that another runs, a carrier. `known`: all revisions, for an order that is cancelled or not sent on yet.
 */
export function withoutStrangers(
  plan: ProcessPlan,
  own: readonly Effective[],
  known: readonly Fact[],
): { effective: Effective[]; problems: string[] } {
  const order = plan.documents.find(({ role }) => role === 'Order')?.type;
  const orders = own.filter(({ fact }) => fact.type === order).flatMap(({ copies }) => copies);
  const senders = orders.flatMap((fact) => senderOf(fact) ?? []);
  const recipients = orders.flatMap((fact) => fact.recipients ?? []);
  const asked =
    recipients.length > 0
      ? recipients
      : partnersOf(
          order,
          known.filter((fact) => fact.type === order && fact.recipients),
        );
  const objection = (fact: Fact): string | undefined => {
    const sender = senderOf(fact);
    if (sender === undefined || asked.includes(sender)) return undefined;
    const { role, against = fact.type } = plan.documents.find(({ type }) => type === fact.type) ?? {};
    if (asked.length > 0 && (role === 'Change' || role === 'Confirmation' || isSuppliers(plan, against)))
      return `it is from ${sender}, but the order went to ${listed(asked)}`;
    return role === 'Change' && senders.length > 0 && !senders.includes(sender)
      ? `it is from ${sender}, but the order came from ${listed(senders)}`
      : undefined;
  };
  const effective: Effective[] = [];
  const problems: string[] = [];
  for (const one of own) {
    const why = objection(one.fact);
    if (why === undefined) effective.push(one);
    else problems.push(`${one.fact.type} ${one.fact.id} does not count: ${why}`);
  }
  return { effective, problems };
}
const listed = (names: readonly string[]): string => [...new Set(names)].sort().join(', ');

function isSuppliers(plan: ProcessPlan, type: string): boolean {
  if (plan.matches.some(({ compare }) => compare.shipped === type || compare.invoiced === type)) return true;
  // Where no match names the receipt, what is taken for the notice may be it.
  const { shipped, received } = sidesOf(plan);
  return shipped === type && received !== undefined;
}
