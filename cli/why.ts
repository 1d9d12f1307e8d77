/** Traces a symptom to its root causes by following a resource's references to other unhealthy resources. Pure. */
import { KINDS } from '../crds/generated/schemas.ts';
import type { Condition, Kind, Resource } from '../crds/generated/types.ts';

interface Link {
  /** `Kind/name`, or `Pod/name`. */
  what: string;
  /** The resource's problems, most important first. Empty if it is healthy or missing. */
  against: { type: string; reason: string; message: string }[];
  missing?: true;
  causes: Link[];
  /** One of its causes is already reported elsewhere in the tree. */
  told?: true;
}

/** Condition types, most important first. Conditions that only summarize others are omitted. */
const ORDER = [
  'Accepted',
  'ResolvedRefs',
  'Conflicted',
  'Programmed',
  'Tested',
  'Running',
  'Complete',
  'Failed',
  'Degraded',
];
const BAD_WHEN_TRUE = new Set(['Conflicted', 'Degraded', 'Failed']);

/** `namespace` is the namespace of the resource to explain. Returns undefined if the resource does not exist. */
export function why(resources: readonly Resource[], kind: Kind, name: string, namespace: string): Link | undefined {
  const all = new Map(
    resources.map((each) => [keyOf(each.kind, each.metadata.namespace ?? namespace, each.metadata.name), each]),
  );
  const seen = new Map<string, Link | undefined>();
  const isWrong = (link: Link | undefined): link is Link =>
    link !== undefined && Boolean(link.missing || link.against.length > 0 || link.causes.length > 0);
  const look = (kind: Kind, namespace: string, name: string): Link | undefined => {
    const key = keyOf(kind, namespace, name);
    if (seen.has(key)) return undefined;
    // Placeholder that breaks reference cycles.
    seen.set(key, undefined);
    const link = linkOf(kind, namespace, name);
    seen.set(key, link);
    return link;
  };
  const linkOf = (kind: Kind, namespace: string, name: string): Link => {
    const resource = all.get(keyOf(kind, namespace, name));
    const what = `${kind}/${name}`;
    if (!resource) return { what, against: [], missing: true, causes: [] };
    const against = againstIt(resource);
    const below = [
      ...referencesOf(resource.spec, namespace),
      ...holdsOn(resource, resources),
      ...(against.some(({ reason }) => reason.startsWith('Broker')) ? brokersFor(resource, resources, namespace) : []),
    ];
    const told = below.some((ref) => isWrong(seen.get(keyOf(ref.kind, ref.namespace, ref.name))));
    const causes = below.map((ref) => look(ref.kind, ref.namespace, ref.name)).filter(isWrong);
    return { what, against, causes, ...(told && { told }) };
  };
  return all.has(keyOf(kind, namespace, name)) ? look(kind, namespace, name) : undefined;
}

const keyOf = (kind: string, namespace: string, name: string): string => `${kind}/${namespace}/${name}`;

function againstIt({ kind, status, spec }: Resource): Link['against'] {
  if (kind === 'Hold') return [{ type: 'Hold', reason: 'Held', message: spec.reason }];
  const conditions: readonly Condition[] = (status as { conditions?: Condition[] } | undefined)?.conditions ?? [];
  // The default status that the API server gives a new resource.
  if (conditions.every(({ type, reason }) => type === 'Ready' && reason === 'Pending'))
    return [{ type: 'Ready', reason: 'Pending', message: 'the operator has not processed this resource yet' }];
  return conditions
    .filter(({ type, status }) => ORDER.includes(type) && status === (BAD_WHEN_TRUE.has(type) ? 'True' : 'False'))
    .sort((a, b) => ORDER.indexOf(a.type) - ORDER.indexOf(b.type))
    .map(({ type, reason, message }) => ({ type, reason, message }));
}

interface Ref {
  kind: Kind;
  namespace: string;
  name: string;
}
/** The kinds of the `xRef` and `xRefs` fields whose name is not the kind. */
const BY_KEY: Record<string, Kind> = { profile: 'PartnerProfile', units: 'ReferenceTable', table: 'ReferenceTable' };

function referencesOf(value: unknown, namespace: string): Ref[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, member]): Ref[] => {
    const [, stem] = /^([a-z]\w*)Refs?$/.exec(key) ?? [];
    if (stem === undefined) return referencesOf(member, namespace);
    const kind = BY_KEY[stem] ?? KINDS.find((each) => each.toLowerCase() === stem.toLowerCase());
    return kind ? [member].flat().flatMap((ref) => one(ref, kind, namespace)) : [];
  });
}
function one(ref: unknown, kind: Kind, namespace: string): Ref[] {
  const { name, namespace: other } = (ref ?? {}) as { name?: string; namespace?: string };
  return name === undefined ? [] : [{ kind, name, namespace: other ?? namespace }];
}

function holdsOn({ kind, metadata }: Resource, resources: readonly Resource[]): Ref[] {
  return resources.flatMap((each): Ref[] => {
    if (each.kind !== 'Hold' || each.metadata.namespace !== metadata.namespace) return [];
    const { targetRef } = each.spec;
    const meant = targetRef.kind === kind && (targetRef.name === '*' || targetRef.name === metadata.name);
    return meant ? [{ kind: 'Hold', name: each.metadata.name, namespace: metadata.namespace ?? '' }] : [];
  });
}

/** A resource need not reference a Broker: the namespace's Broker is implied. */
function brokersFor({ kind }: Resource, resources: readonly Resource[], namespace: string): Ref[] {
  if (kind === 'Broker') return [];
  return resources
    .filter((each) => each.kind === 'Broker' && (each.metadata.namespace ?? namespace) === namespace)
    .map(({ metadata }) => ({ kind: 'Broker', name: metadata.name, namespace }));
}

/** The resources to fix: the ends of the chains, and any resource along the way that is invalid in its own right. */
export function rootsOf(link: Link): Link[] {
  const below = link.causes.flatMap(rootsOf);
  const itself = link.missing || link.against.some(({ type }) => type === 'Accepted');
  return itself || (below.length === 0 && !link.told && link.against.length > 0) ? [link, ...below] : below;
}

export function whyText(link: Link): string {
  const roots = rootsOf(link);
  if (roots.length === 0) return `${link.what}: no problems found\n`;
  const broken = [...new Set(roots.map(({ what }) => what))].filter((what) => what !== link.what);
  const end = broken.length > 0 ? `\nFix ${broken.join(', ')} first: the other problems follow from that.\n` : '';
  return `${lines(link, '').join('\n')}\n${end}`;
}

function lines({ what, against, missing, causes }: Link, indent: string): string[] {
  const said = missing
    ? [`${indent}${what} does not exist`]
    : [`${indent}${what}`, ...against.map(({ type, reason, message }) => `${indent}  ${type}: ${reason}: ${message}`)];
  return [...said, ...causes.flatMap((cause) => ['', ...lines(cause, `${indent}    `)])];
}
