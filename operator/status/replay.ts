/**
 * Derives the conditions and figures of Replays, and the impact of waiting documents, from the trackers' reports. Pure.
 */
import { CONDITIONS, type Verdict } from '../../crds/conditions.ts';
import type { Connector, Integration, Replay } from '../../crds/generated/types.ts';
import { ENDED } from '../../tracker/replay/contract.ts';
import type { ReplayReport } from '../../tracker/replay/report.ts';
import type { Translation } from '../translate/translation.ts';
import type { Observation } from './observation.ts';
import type { Trackers } from './tracked.ts';

/**
 * Finds the report for this Replay by UID, since its name may be reused. If its references are gone, it has no
 * translated plan and the name must suffice.
 */
export const reportOf = (
  { name, replay }: Pick<Translation, 'name' | 'replay'>,
  trackers: Trackers | undefined,
): ReplayReport | undefined =>
  trackers?.ready
    .flatMap(({ tracked }) => tracked.replays[name] ?? [])
    .find(({ uid }) => replay === undefined || replay.uid === uid);

/** Returns Complete, plus Failed if that is True. */
export function replayVerdicts(translation: Translation, { trackers }: Observation): Verdict[] {
  const report = reportOf(translation, trackers);
  const complete = (status: Verdict['status'], reason: string, message: string): Verdict => ({
    type: 'Complete',
    status,
    reason,
    message,
  });
  const uid = translation.replay?.uid ?? report?.uid ?? '';
  const [blocked] = trackers?.ready.flatMap(({ tracked }) => tracked.blockedReplays?.[uid] ?? []) ?? [];
  if (blocked !== undefined && !(report && ENDED.includes(report.state)))
    return [complete('False', 'Blocked', `${blocked}. The tracker keeps trying`)];
  if (!report) {
    if (!trackers || trackers.known === 0)
      return [complete('False', 'NoTracker', CONDITIONS.Complete.reasons.False.NoTracker)];
    return [complete('Unknown', 'Pending', CONDITIONS.Complete.reasons.Unknown.Pending)];
  }
  const { state, mode, selected, message } = report;
  const failed = (reason: 'DocumentsFailed' | 'Cancelled'): Verdict[] => [
    complete('False', reason, message),
    { type: 'Failed', status: 'True', reason, message },
  ];
  switch (state) {
    case 'Succeeded':
      if (selected === 0) return [complete('True', 'NothingSelected', message)];
      return [complete('True', mode === 'DryRun' ? 'DryRunCompleted' : 'Completed', message)];
    case 'Failed':
      return failed('DocumentsFailed');
    case 'Cancelled':
      return failed('Cancelled');
    case 'AwaitingApproval':
      return [complete('False', 'AwaitingApproval', message)];
    default:
      return [complete('False', 'InProgress', message || CONDITIONS.Complete.reasons.False.InProgress)];
  }
}

/** Keeps the previous figures while no tracker responds. */
export function replayDetails({ metadata, status, spec }: Replay, trackers: Trackers | undefined) {
  const { name, uid } = metadata;
  const report = trackers?.ready
    .flatMap(({ tracked }) => tracked.replays[name] ?? [])
    .find((one) => uid === undefined || one.uid === uid);
  const mode = spec.mode ?? 'DryRun';
  if (!report) {
    const { conditions: _, observedGeneration: __, ...before } = status ?? {};
    return { ...before, mode };
  }
  const { selected, done, failed, startedAt, finishedAt, failures } = report;
  return {
    ...{ mode, selected, done, failed },
    ...(startedAt !== undefined && { startedAt }),
    ...(finishedAt !== undefined && { finishedAt }),
    ...(failures.length > 0 && { failures }),
  };
}

/** Reads the status, so that it works even while no tracker responds. */
export const hasEnded = ({ status }: Replay): boolean => status?.finishedAt !== undefined;

/** Reports what is waiting because of this resource. Keeps the previous value while no tracker responds. */
export function impactOf({ kind, metadata, status }: Integration | Connector, trackers: Trackers | undefined) {
  const section = kind === 'Integration' ? 'integrations' : 'connectors';
  const [tracker] = trackers?.ready ?? [];
  const impact = tracker ? tracker.tracked.impact[section][metadata.name] : status?.impact;
  return impact === undefined ? {} : { impact };
}
