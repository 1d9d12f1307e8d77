/** Which plan comes into force: the new translation, with the last good plan of each root whose new one is broken. Pure. */
import { canonicalJson } from '../../runtime/canonical.ts';
import { type Owner, withoutMoved } from '../../runtime/identity.ts';
import type { Part, PartHash, PlanIndex, RootEntry } from '../../runtime/plan.ts';
import { closure } from '../../runtime/published.ts';
import type { RootKey } from '../../runtime/state.ts';
import type { TrackerPlan } from '../../tracker/plan.ts';
import { partHash } from '../translate/parts.ts';
import type { NamespaceTranslation, Translation } from '../translate/translation.ts';
import { neededKeysOf, nextTrackerPlan } from './tracker-plan.ts';

export interface InForce {
  index: PlanIndex;
  /** JSON of the parts that the index in force needs, as far as they are still there. */
  texts: ReadonlyMap<PartHash, string>;
  tracker?: TrackerPlan | undefined;
}
export interface NextPlan {
  index: PlanIndex;
  /** Of every part that the index needs: canonical JSON. */
  texts: ReadonlyMap<PartHash, string>;
  /** Roots whose entry is an older, last good one. */
  kept: RootKey[];
  /** Of the business processes, each in its last good version. */
  tracker: TrackerPlan;
}

/** Where the index has the roots of a kind. */
const ENTRIES = { Integration: 'integrations', Partner: 'partners', ReferenceTable: 'tables' } as const;
type RootKind = keyof typeof ENTRIES;
const isRootKind = (kind: string): kind is RootKind => Object.hasOwn(ENTRIES, kind);

/**
 * `oversized` roots have a plan that cannot be published; they keep their last good one like broken ones. A root whose
 * resource is gone, or whose last good parts are no longer complete, has no entry. What moved
 * to another root, as the identifier of a Partner, is in no last good plan any more. `works`: whether a runtime has that plan of
 * the root in force; one that fails the tests of its Mappings is published, and refused there.
 */
export function nextPlan(
  translation: Pick<NamespaceTranslation, 'translations' | 'index' | 'parts'>,
  inForce: InForce | undefined,
  oversized: ReadonlySet<RootKey> = new Set(),
  works: (root: RootKey, hash: PartHash) => boolean = () => false,
): NextPlan {
  const text = (hash: PartHash): string | undefined => {
    const fresh = own(translation.parts, hash);
    return fresh ? textOf(fresh) : inForce?.texts.get(hash);
  };
  const texts = new Map<PartHash, string>();
  const kept: RootKey[] = [];
  const entries: Record<RootKind, Record<string, RootEntry>> = { Integration: {}, Partner: {}, ReferenceTable: {} };
  const owners = { current: [] as Owner[], kept: [] as Owner[] };
  const named = new Map<PartHash, readonly PartHash[]>();
  const keep = ({ hash }: RootEntry): void => {
    for (const each of closure([hash], text, named)) texts.set(each, text(each)!);
  };
  for (const { kind, name, plan } of translation.translations) {
    if (!isRootKind(kind)) continue;
    const key: RootKey = `${kind}/${name}`;
    const current = own(translation.index[ENTRIES[kind]] ?? {}, name);
    const last = inForce && own(inForce.index[ENTRIES[kind]] ?? {}, name);
    if (plan && current && !oversized.has(key)) {
      const lastGood = last && lastGoodOf(plan, last, works(key, last.hash), (hash) => closure([hash], text, named));
      const complete = lastGood && text(lastGood.hash) !== undefined;
      entries[kind][name] = complete ? { ...current, lastGood } : current;
      if (complete) keep(lastGood);
      for (const hash in plan.parts) texts.set(hash, textOf(plan.parts[hash]!));
      if (kind !== 'ReferenceTable') owners.current.push(plan.parts[plan.hash] as Owner);
      continue;
    }
    if (!last || text(last.hash) === undefined) continue;
    entries[kind][name] = last;
    keep(last);
    if (last.lastGood) keep(last.lastGood);
    kept.push(key);
    if (kind !== 'ReferenceTable') owners.kept.push(JSON.parse(text(last.hash)!) as Owner);
  }
  for (const plan of withoutMoved(owners.kept, owners.current)) {
    const entriesOfKind = entries[plan.part === 'partner' ? 'Partner' : 'Integration'];
    const { hash, generation } = entriesOfKind[plan.name]!;
    texts.delete(hash);
    texts.set(partHash(plan), canonicalJson(plan));
    entriesOfKind[plan.name] = { hash: partHash(plan), generation };
  }
  const { tables: _, ...rest } = translation.index;
  const tracker = nextTrackerPlan(translation, inForce?.tracker);
  const neededKeys = neededKeysOf(tracker);
  const index: PlanIndex = {
    ...rest,
    ...(Object.keys(neededKeys).length > 0 && { neededKeys }),
    integrations: sorted(entries.Integration),
    partners: sorted(entries.Partner),
    ...(Object.keys(entries.ReferenceTable).length > 0 && { tables: sorted(entries.ReferenceTable) }),
  };
  return { index, texts, kept, tracker };
}

/** What a new plan is to fall back to, as long as nobody knows whether it passes the tests of its Mappings. */
function lastGoodOf(
  { hash, parts }: NonNullable<Translation['plan']>,
  last: RootEntry,
  lastWorks: boolean,
  partsOf: (hash: PartHash) => ReadonlySet<PartHash>,
): RootEntry['lastGood'] {
  if (last.hash === hash) return last.lastGood;
  if (last.lastGood && !lastWorks) return last.lastGood.hash === hash ? undefined : last.lastGood;
  const before = partsOf(last.hash);
  const isNew = Object.entries(parts).some(
    ([each, part]) => part.part === 'mapping' && part.tests.length > 0 && !before.has(each),
  );
  return isNew ? { hash: last.hash, generation: last.generation } : undefined;
}

/** Roots whose plan has a part that is longer than the limit (in bytes of UTF-8). */
export function oversizedRoots(translation: Pick<NamespaceTranslation, 'translations'>, limit: number): Set<RootKey> {
  const roots = new Set<RootKey>();
  for (const { kind, name, plan } of translation.translations) {
    if (!isRootKind(kind)) continue;
    if (Object.values(plan?.parts ?? {}).some((part) => isLonger(textOf(part), limit))) roots.add(`${kind}/${name}`);
  }
  return roots;
}
/** A character has at most three bytes, so most texts need not be measured. */
const isLonger = (text: string, limit: number): boolean => text.length * 3 > limit && Buffer.byteLength(text) > limit;

/** Parts are values that translation hands out again and again: their text is made once. */
const known = new WeakMap<Part, string>();
function textOf(part: Part): string {
  const text = known.get(part) ?? canonicalJson(part);
  known.set(part, text);
  return text;
}

/** Entries of an index by root. */
export const entriesOf = (index: PlanIndex | undefined): Record<RootKey, RootEntry> =>
  Object.fromEntries(
    (Object.keys(ENTRIES) as RootKind[]).flatMap((kind) =>
      Object.entries(index?.[ENTRIES[kind]] ?? {}).map(([name, entry]) => [`${kind}/${name}`, entry]),
    ),
  );

/** The Mappings that each root's plan has. Of what was translated just so they are at hand, of others the texts are read. */
export function mappingsOf(
  entries: Record<RootKey, RootEntry>,
  texts: ReadonlyMap<string, string>,
  translations: readonly Pick<Translation, 'plan'>[],
): Map<RootKey, PartHash[]> {
  const translated = new Map(translations.flatMap(({ plan }) => (plan ? [[plan.hash, plan.parts]] : [])));
  const named = new Map<PartHash, readonly PartHash[]>();
  const parsed = new Map<PartHash, Part>();
  const read = (hash: PartHash): Part => {
    const part = parsed.get(hash) ?? (JSON.parse(texts.get(hash)!) as Part);
    parsed.set(hash, part);
    return part;
  };
  const found = new Map<RootKey, PartHash[]>();
  for (const [root, { hash }] of Object.entries(entries) as [RootKey, RootEntry][]) {
    const known = translated.get(hash);
    const parts = known ? Object.keys(known) : [...closure([hash], (each) => texts.get(each), named)];
    found.set(
      root,
      parts.filter((each) => (known?.[each] ?? read(each)).part === 'mapping'),
    );
  }
  return found;
}

const own = <T>(record: Record<string, T>, key: string): T | undefined =>
  Object.hasOwn(record, key) ? record[key] : undefined;
const sorted = <T>(record: Record<string, T>): Record<string, T> =>
  Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
