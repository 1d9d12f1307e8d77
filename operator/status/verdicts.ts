/**
 * Computes a resource's conditions from its translation and the observed state. Pure; timestamps and writing are
 * handled elsewhere.
 */
import { CONDITIONS, type Verdict } from '../../crds/conditions.ts';
import type { Kind } from '../../crds/generated/types.ts';
import type { RootKind, RootState, RuntimeState } from '../../runtime/state.ts';
import type { Translation } from '../translate/translation.ts';
import { isRoot, type Observation, type Obstacle, rootKey } from './observation.ts';
import { replayVerdicts } from './replay.ts';
import { tested } from './tested.ts';
import { policyVerdicts } from './tracked.ts';

/**
 * Returns all conditions, ending with Ready and the kstatus pair (Reconciling and Stalled), which appear only when
 * True.
 */
export function verdictsOf(translation: Translation, observed: Observation): Verdict[] {
  const { kind, name } = translation;
  const verdicts: Verdict[] = [...translation.conditions];
  const live = translation.plan !== undefined || observed.inForce[`ReferenceTable/${name}`] !== undefined;
  if (isRoot(kind, live)) verdicts.push(...rootVerdicts(translation, kind, observed));
  if (kind === 'Broker') verdicts.push(...brokerVerdicts(translation, observed));
  if (kind === 'RuntimePool') verdicts.push(poolRunning(name, observed));
  if (kind === 'Mapping') verdicts.push(tested(translation, observed));
  if (kind === 'SLAPolicy') verdicts.push(...policyVerdicts(translation, observed));
  if (kind === 'Replay') verdicts.push(...replayVerdicts(translation, observed));
  const obstacle = observed.obstacles.find(({ kinds }) => kinds?.includes(kind));
  if (obstacle) verdicts.push(programmedOf(obstacle));
  // Any other reason why it is not programmed matters more than a missing finalizer.
  const finalizer = observed.finalizers?.get(`${kind}/${name}`);
  const programmed = verdicts.findIndex(({ type, status }) => type === 'Programmed' && status !== 'False');
  if (finalizer && programmed >= 0) verdicts[programmed] = programmedOf(finalizer);
  const ready = summary(kind === 'ReferenceTable' && live ? 'Integration' : kind, verdicts);
  if (kind === 'Hold' && ready.status === 'True' && !observed.holds.some((hold) => hold.name === name))
    return [...verdicts, { ...ready, reason: 'Ended', message: CONDITIONS.Ready.reasons.True.Ended }];
  return [...verdicts, ready, ...progress(ready)];
}

/** Returns all conditions of a deleted resource that cannot go away. It has no translation any more. */
export function undeletableVerdicts(kind: Kind, obstacle: Obstacle): Verdict[] {
  const programmed = programmedOf(obstacle);
  const ready = summary(kind, [programmed]);
  return [programmed, ready, ...progress(ready)];
}

const programmedOf = ({ status, reason, message }: Obstacle): Verdict => ({
  type: 'Programmed',
  status,
  reason,
  message,
});

function rootVerdicts(translation: Translation, kind: RootKind, observed: Observation): Verdict[] {
  const key = rootKey(kind, translation.name);
  const programmed = rootProgrammed(translation, kind, observed);
  const { pool } = translation;
  const reports = observed.runtimes
    .filter((runtime) => runtime.pool === pool)
    .map((runtime) => ({ pod: runtime.pod, root: runtime.roots[key] }));
  return [programmed, running(translation, kind, observed, reports), degraded(translation, observed, key, reports)];
}

type Report = { pod: string; root: RootState | undefined };

function rootProgrammed(translation: Translation, kind: RootKind, observed: Observation): Verdict {
  const key = rootKey(kind, translation.name);
  const inForce = observed.inForce[key];
  const goesOn =
    inForce && inForce.generation !== translation.generation ? `; generation ${inForce.generation} stays active` : '';
  const no = (reason: string, message: string): Verdict => ({
    type: 'Programmed',
    status: 'False',
    reason,
    message: message + goesOn,
  });
  const conflict = translation.conditions.find(({ type, status }) => type === 'Conflicted' && status === 'True');
  if (conflict) return no('Conflicted', conflict.message);
  const against = translation.conditions.find(({ status }) => status === 'False' && status !== undefined);
  const refused = translation.conditions.find(
    ({ type, status }) => (type === 'Accepted' || type === 'ResolvedRefs') && status === 'False',
  );
  if (!translation.plan)
    return no('NotAccepted', (refused ?? against)?.message ?? 'no plan could be built from the resource');
  const obstacle = observed.obstacles.find(({ roots }) => !roots || roots.includes(key));
  if (obstacle) {
    const { status, reason, message } = obstacle;
    return { type: 'Programmed', status, reason, message: message + goesOn };
  }
  const failed = observed.runtimes.flatMap((runtime) => failedTests(runtime, key, translation.plan?.hash));
  if (failed[0]) return no('MappingTestsFailed', failed[0]);
  return {
    type: 'Programmed',
    status: 'True',
    reason: 'Programmed',
    message: CONDITIONS.Programmed.reasons.True.Programmed,
  };
}

function failedTests(runtime: RuntimeState, key: string, hash: string | undefined): string[] {
  const root = (runtime.roots as Record<string, RootState | undefined>)[key];
  if (!root?.failedTests?.length || (root.rejected ? root.rejected.hash !== hash : root.hash !== hash)) return [];
  return root.failedTests.map(({ mapping, test, message }) => `Mapping ${mapping}, test "${test}": ${message}`);
}

function running(translation: Translation, kind: RootKind, observed: Observation, reports: readonly Report[]): Verdict {
  const say = (status: Verdict['status'], reason: string, message: string): Verdict => ({
    type: 'Running',
    status,
    reason,
    message,
  });
  const entry = observed.inForce[rootKey(kind, translation.name)];
  if (reports.length === 0) {
    if (translation.pool !== undefined && observed.pools?.get(translation.pool)?.paused)
      return say('False', 'Paused', `RuntimePool ${translation.pool} has replicas: 0, and documents wait`);
    const trouble = observed.podTroubles?.find((each) => each.pool === translation.pool);
    if (trouble) return say('False', trouble.reason, `no runtime is ready; ${trouble.message}`);
    return observed.runtimesKnown > 0 && translation.pool === undefined
      ? say('Unknown', 'RuntimeUnreachable', `none of the ${observed.runtimesKnown} runtime pods responds`)
      : say(
          'False',
          'NoRuntime',
          translation.pool === undefined
            ? 'the namespace has no ready runtime'
            : `RuntimePool ${translation.pool} has no ready pod`,
        );
  }
  const rejected = reports.find(({ root }) => root?.rejected && root.rejected.generation === translation.generation);
  if (rejected?.root) return say('False', 'PlanRejected', `${rejected.pod}: ${rejected.root.rejected!.message}`);
  const confirms = ({ root }: Report): boolean =>
    root !== undefined && root.hash === entry?.hash && root.generation === translation.generation;
  const behind = reports.filter((report) => !confirms(report));
  if (behind.length > 0) {
    const oldest = behind[0]!;
    const runs = oldest.root ? `runs generation ${oldest.root.generation}` : 'does not run it yet';
    return say('False', 'PlanPending', `${behind.length} of ${reports.length} pods: ${oldest.pod} ${runs}`);
  }
  const failing = reports.find(({ root }) => root?.state === 'Failed');
  if (failing) return say('False', 'SourceFailing', `${failing.pod}: ${failing.root?.message ?? 'the source fails'}`);
  const hold = observed.holds.find(
    ({ kind: held, target }) => held === kind && (target === '*' || target === translation.name),
  );
  if (hold) return say('False', 'Held', `Hold ${hold.name}: ${hold.reason}`);
  for (const state of ['Stopped', 'Paused'] as const) {
    if (reports.some(({ root }) => root?.state === state))
      return say('False', state, CONDITIONS.Running.reasons.False[state]);
  }
  const pods = reports.length === 1 ? '1 pod' : `${reports.length} pods`;
  return say('True', 'Running', `generation ${translation.generation} is confirmed by ${pods}`);
}

function degraded(translation: Translation, observed: Observation, key: string, reports: readonly Report[]): Verdict {
  const say = (status: Verdict['status'], reason: string, message: string): Verdict => ({
    type: 'Degraded',
    status,
    reason,
    message,
  });
  const entry = (observed.inForce as Record<string, { generation: number } | undefined>)[key];
  if (!translation.plan && entry) {
    return say(
      'True',
      'LastGoodPlan',
      `the latest change is invalid: the plan of generation ${entry.generation} stays active`,
    );
  }
  const rejecting = reports.find(({ root }) => root?.rejected && root.hash !== '');
  if (rejecting?.root) {
    const { generation, rejected } = rejecting.root;
    const what = rejected!.generation === generation ? 'the change' : `generation ${rejected!.generation}`;
    return say('True', 'LastGoodPlan', `${what} is refused: the plan of generation ${generation} stays active`);
  }
  const ill = reports.find(({ root }) => root?.health === 'Degraded' && root.hash !== '');
  if (ill) return say('True', 'ConnectorFailing', `${ill.pod}: ${ill.root?.message ?? 'a connector fails'}`);
  const held = heldConnector(translation, observed.holds);
  if (held) return say('True', 'Held', held);
  const blocked = reports.flatMap(({ root }) => root?.blocked ?? []).sort((a, b) => (a.since < b.since ? -1 : 1))[0];
  if (blocked) {
    const { key, document, destination, since, message } = blocked;
    const where = destination ? `at destination ${destination}` : 'before it is routed';
    return say(
      'True',
      'OrderBlocked',
      `document ${document} has been blocking later documents with the key ${JSON.stringify(key)} ${where} since ${since}: ${message}`,
    );
  }
  const left =
    translation.kind === 'Integration' &&
    observed.abandoned?.find((queue) => queue.startsWith(`${translation.name}:out:`));
  if (left)
    return say(
      'True',
      'DestinationGone',
      `documents wait in queue ${left} for a destination that was removed: restore it under the same name until they are delivered, or delete the queue to discard them`,
    );
  const trouble = observed.podTroubles?.find((each) => each.pool === translation.pool);
  if (trouble && reports.length > 0)
    return say('True', 'PodFailing', `${trouble.reason}: ${trouble.message}; ${reports.length} other pods work`);
  if (observed.databaseTrouble) return say('True', observed.databaseTrouble.reason, observed.databaseTrouble.message);
  const confirming = reports.filter(({ root }) => root?.generation === translation.generation).length;
  if (confirming > 0 && confirming < reports.length)
    return say(
      'True',
      'PartlyRunning',
      `${confirming} of ${reports.length} pods confirm generation ${translation.generation}`,
    );
  return say('False', 'AsExpected', CONDITIONS.Degraded.reasons.False.AsExpected);
}

/**
 * Describes a Hold on one of the plan's Connectors. Documents wait at that Connector, while other destinations
 * continue.
 */
function heldConnector({ plan }: Translation, holds: Observation['holds']): string | undefined {
  if (!holds.some(({ kind }) => kind === 'Connector')) return undefined;
  for (const part of Object.values(plan?.parts ?? {})) {
    if (part.part !== 'connector') continue;
    const hold = holds.find(({ kind, target }) => kind === 'Connector' && (target === '*' || target === part.name));
    if (hold) return `Hold ${hold.name} stops Connector ${part.name}: ${hold.reason}`;
  }
  return undefined;
}

function poolRunning(name: string, observed: Observation): Verdict {
  const say = (status: Verdict['status'], reason: string, message: string): Verdict => ({
    type: 'Running',
    status,
    reason,
    message,
  });
  const { replicas = 0, paused, problem } = observed.pools?.get(name) ?? {};
  if (problem) return say('False', 'AutoscalerNotFound', problem);
  const answering = observed.runtimes.filter(({ pool }) => pool === name).length;
  const trouble = observed.podTroubles?.find(({ pool }) => pool === name);
  if (trouble) return say('False', trouble.reason, trouble.message);
  if (answering === 0 && paused) return say('False', 'Paused', 'replicas: 0, and documents wait');
  if (answering === 0) return say('False', 'NoRuntime', `no pod of ${replicas} is ready`);
  return say('True', 'Running', answering === 1 ? '1 pod is ready' : `${answering} pods are ready`);
}

/** Conflicted appears only when True, because conflicts are known only if the broker was queried. */
function brokerVerdicts(translation: Translation, observed: Observation): Verdict[] {
  const programmed = brokerProgrammed(translation, observed);
  if (programmed.reason !== 'Conflicted') return [programmed];
  return [programmed, { ...programmed, type: 'Conflicted', status: 'True', reason: 'VirtualHostConflict' }];
}

function brokerProgrammed(translation: Translation, { broker, namespace }: Observation): Verdict {
  if (broker?.name !== translation.name || broker.namespace !== namespace) {
    const message = broker ? `Broker ${broker.name} serves this namespace` : 'no resource of this namespace uses it';
    return { type: 'Programmed', status: 'Unknown', reason: 'NotUsed', message };
  }
  if (broker.problem) return { type: 'Programmed', ...broker.problem };
  const where = broker.virtualHost === undefined ? '' : `; virtual host ${broker.virtualHost}`;
  const message = `RabbitMQ ${broker.version} answers${where}; credentials of Secret ${broker.credentials}`;
  return { type: 'Programmed', status: 'True', reason: 'Programmed', message };
}

/** The conditions that must be True for Ready, by kind. Other conditions count only if they indicate a failure. */
const NEEDS: Partial<Record<Kind, readonly string[]>> = {
  Broker: ['Accepted', 'ResolvedRefs', 'Programmed'],
  Integration: ['Accepted', 'ResolvedRefs', 'Programmed', 'Running'],
  Partner: ['Accepted', 'ResolvedRefs', 'Programmed', 'Running'],
  SLAPolicy: ['Accepted', 'ResolvedRefs', 'Programmed', 'Running'],
  RuntimePool: ['Accepted', 'ResolvedRefs', 'Running'],
  Replay: ['Accepted', 'ResolvedRefs', 'Complete'],
};

function summary(kind: Kind, verdicts: readonly Verdict[]): Verdict {
  const order = ['Accepted', 'ResolvedRefs', 'Conflicted', 'Programmed', 'Tested', 'Running', 'Complete'];
  const needs = NEEDS[kind] ?? ['Accepted', 'ResolvedRefs'];
  const found = order.flatMap((type) => verdicts.find((verdict) => verdict.type === type) ?? []);
  const against = found.find(({ type, status }) => status === (type === 'Conflicted' ? 'True' : 'False'));
  const degraded = verdicts.find(({ reason }) => reason === 'LastGoodPlan');
  const and = degraded ? `; ${degraded.message}` : '';
  if (against) return { type: 'Ready', status: 'False', reason: against.reason, message: `${against.message}${and}` };
  const unknown = found.find(({ type, status }) => needs.includes(type) && status === 'Unknown');
  if (unknown) return { type: 'Ready', status: 'Unknown', reason: unknown.reason, message: unknown.message };
  return { type: 'Ready', status: 'True', reason: 'Ready', message: CONDITIONS.Ready.reasons.True.Ready };
}

/** Reasons that can clear without a change to the resource. CHOSEN lists those that a user chose. */
const TRANSIENT = new Set([
  'Pending',
  'PlanPending',
  'BrokerUnavailable',
  'DatabaseUnavailable',
  'NoRuntime',
  'RuntimeUnreachable',
  'Draining',
  'SourceFailing',
  'PodCrashLooping',
  'OOMKilled',
  'ImagePullBackOff',
  'PodRefused',
  'PodUnschedulable',
  'PodFailed',
  'InProgress',
  'AwaitingApproval',
  'NoTracker',
  'Blocked',
]);
const CHOSEN = new Set(['Paused', 'Stopped', 'Held', 'Cancelled', 'NotUsed']);

function progress(ready: Verdict): Verdict[] {
  if (ready.status === 'True' || CHOSEN.has(ready.reason)) return [];
  const type = TRANSIENT.has(ready.reason) ? 'Reconciling' : 'Stalled';
  return [{ ...ready, type, status: 'True' }];
}
