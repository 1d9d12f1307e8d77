/**
 * The tracker of one namespace: follows its two streams, and runs its business processes, deadlines and notifications.
 */
import type { Secrets } from '../runtime/connectors/connector.ts';
import { folderSecrets } from '../runtime/secrets.ts';
import { watchAcknowledgments } from './acknowledgments/watch.ts';
import type { Office } from './acts/contract.ts';
import { openOffice } from './acts/office.ts';
import { Deadlines } from './deadlines/deadlines.ts';
import { Notifier } from './deadlines/notifier.ts';
import { ToldUntil } from './deadlines/told.ts';
import { Horizon } from './horizon.ts';
import { PAYLOAD_STREAM } from './payloads.ts';
import type { TrackerPlan } from './plan.ts';
import { Processes } from './process/processes.ts';
import { Replays } from './replay/replays.ts';
import { Resolutions } from './resolutions/resolutions.ts';
import { Retention } from './retention.ts';
import { sampleTables } from './statistics.ts';
import { JOURNAL_STREAM } from './store.ts';
import { StreamFollower, type StreamOptions } from './stream-follower.ts';

interface TrackerOptions extends StreamOptions {
  /** For consuming letters on a separate connection. Never logged. */
  access?: { uri: string; ca?: string };
  /** Credentials for notification connectors. Default: none. */
  secrets?: Secrets;
}

export interface NamespaceTracker {
  /** The current error, if any, that keeps accounts, payloads or transactions from being up to date. */
  readonly trouble: string | undefined;
  /** Gaps that this process noticed in either stream. */
  readonly gaps: number;
  readonly setAside: number;
  readonly behind: number;
  /** The journal's lag. */
  readonly lagMs: number;
  /** The time until unfolded entries are truncated from the journal, or undefined if unknown. */
  readonly untilCutOffMs: number | undefined;
  /** The plan that all rows are based on, or are being rebuilt from. */
  readonly inForce: TrackerPlan | undefined;
  /** The notification delivery error, by SLAPolicy. */
  readonly failing: ReadonlyMap<string, string>;
  /** Why replays cannot proceed, by UID. */
  readonly blockedReplays: ReadonlyMap<string, string>;
  /** Fenced: another tracker took over, and this one stopped. */
  readonly ended: Promise<'Stopped' | 'Fenced'>;
  /** For user actions. */
  readonly office: Office;
  use(plan: TrackerPlan): void;
  stop(): Promise<void>;
}

export function startNamespaceTracker(options: TrackerOptions): NamespaceTracker {
  const journal = new StreamFollower(options, JOURNAL_STREAM);
  const payloads = new StreamFollower(options, PAYLOAD_STREAM);
  const streams = [new ToldUntil(journal), new ToldUntil(payloads)];
  const toldUntil = () => Math.min(...streams.map((stream) => stream.until(Date.now())));
  const horizon = new Horizon({ broker: options.broker, follower: journal });
  const processes = new Processes({ ...options, toldUntil });
  const deadlines = new Deadlines({ ...options, toldUntil });
  const acknowledgments = watchAcknowledgments({ ...options, toldUntil });
  const notifier = new Notifier({ ...options, secrets: options.secrets ?? folderSecrets() });
  const office = openOffice(options);
  const replays = new Replays(office);
  const resolutions = new Resolutions(office);
  const retention = new Retention(options);
  const statistics = sampleTables(options);
  const stop = async () => {
    await Promise.all([
      journal.stop(),
      payloads.stop(),
      horizon.stop(),
      processes.stop(),
      acknowledgments.stop(),
      deadlines.stop(),
      notifier.stop(),
      replays.stop(),
      resolutions.stop(),
      retention.stop(),
      statistics.stop(),
    ]);
    await office.close();
  };
  const ended = Promise.race([journal.ended, payloads.ended]).then(async (how) => {
    await stop();
    return how;
  });
  return {
    office,
    get trouble() {
      return (
        journal.trouble ??
        payloads.trouble ??
        processes.trouble ??
        deadlines.trouble ??
        notifier.trouble ??
        resolutions.trouble
      );
    },
    get inForce() {
      return processes.inForce;
    },
    get failing() {
      return notifier.failing;
    },
    get blockedReplays() {
      return replays.blocked;
    },
    get gaps() {
      return journal.gaps + payloads.gaps;
    },
    get setAside() {
      return journal.setAside + payloads.setAside;
    },
    get behind() {
      return journal.behind + payloads.behind;
    },
    get lagMs() {
      return journal.lagMs;
    },
    get untilCutOffMs() {
      return horizon.untilCutOffMs;
    },
    ended,
    use(plan) {
      processes.use(plan);
      deadlines.use(plan);
      notifier.use(plan);
      replays.use(plan.replays ?? []);
      retention.use(plan);
    },
    stop,
  };
}
