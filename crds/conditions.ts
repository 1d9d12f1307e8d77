/**
 * The condition types of `status.conditions` and their legal reasons, as data shared by the docs, the tests and the
 * status writers.
 */
import type { Condition } from './generated/types.ts';

/** A condition without its timestamp and observed generation. */
export interface Verdict {
  type: string;
  status: Condition['status'];
  reason: string;
  message: string;
}
interface Declared {
  /** What the condition means when it is True. */
  meaning: string;
  reasons: Partial<Record<Condition['status'], Record<string, string>>>;
}

export const CONDITIONS = {
  Accepted: {
    meaning: 'The resource is valid on its own: it matches its schema and every expression can be parsed.',
    reasons: {
      True: { Accepted: 'Valid.' },
      False: {
        Invalid: 'A field is missing, has the wrong type or an illegal value; the message names it.',
        InvalidExpression:
          'An expression cannot be parsed or uses something that is not allowed; the message names the field and position.',
        InvalidSchema: 'The JSON Schema of the document type cannot be compiled.',
        Incompatible:
          'The document type violates its `compatibility`; the message names the fields and the previous version.',
        InvalidRows: 'The rows of a reference table cannot be read, or two of them have the same key.',
        Cycle: 'The resource forms a cycle: it consumes what it publishes.',
        Unsupported: 'This version does not support a combination of fields; the message names it.',
      },
    },
  },
  ResolvedRefs: {
    meaning: 'Everything that the resource references exists, is permitted, and is itself accepted.',
    reasons: {
      True: { ResolvedRefs: 'All references resolve.' },
      False: {
        RefNotFound: 'A referenced resource does not exist; the message names it and suggests a similar name.',
        RefNotPermitted:
          'The referenced resource is in another namespace and its allowedNamespaces does not admit this one.',
        RefInvalid:
          'A referenced resource exists but is not accepted, or is unsuitable (such as a connector without the required block).',
        SecretNotFound: 'A referenced Secret does not exist.',
        SecretKeyNotFound: 'A referenced Secret lacks the key.',
        SecretNotPermitted:
          'A referenced Secret is not marked for use here, or for that host; the message names the label and annotation.',
        ConfigMapNotFound: 'A referenced ConfigMap, or its key, does not exist.',
        FileNotFound: 'A referenced file does not exist.',
      },
    },
  },
  Programmed: {
    meaning:
      'The topology and plan of the observed generation are applied to the broker, and the effective policies are correct.',
    reasons: {
      True: { Programmed: 'Applied and verified.' },
      False: {
        NotAccepted:
          'Not applied, because Accepted or ResolvedRefs is False; the last good plan, if any, stays active.',
        Conflicted: 'Not applied, because of a conflict with another resource.',
        BrokerNotFound: 'The namespace has no Broker, or the referenced one does not exist.',
        BrokerUnavailable: 'The broker is not responding; whatever is already running continues.',
        BrokerRefused: 'The broker rejects the credentials, or the user lacks a permission.',
        BrokerUnsupported: 'The version of the broker is not supported.',
        DatabaseUnavailable: 'PostgreSQL is not responding, and the namespace has no database yet.',
        DatabaseRefused:
          'PostgreSQL does not allow the operator to create the role or schemas of the namespace; the message says what to grant.',
        ForeignPolicy: 'A policy not managed by Crossdock changes a protected queue argument; the message names it.',
        TopologyDiffers: 'A queue, exchange or binding differs from its declaration and could not be fixed.',
        Draining: 'An older generation of a queue still holds messages.',
        MappingTestsFailed: 'A test of a mapping failed, so the last good plan stays active.',
        ObjectRefused:
          'The API server refuses a ConfigMap, Secret or workload that the operator needs in the namespace, or a change to the finalizer of this resource, for example because of a quota, an admission policy or a failing webhook; the message quotes the error.',
        PlanTooLarge: 'A part of the plan exceeds 1 MiB.',
      },
      Unknown: { Pending: 'Not reconciled yet.', NotUsed: 'Broker only: another Broker serves its namespace.' },
    },
  },
  Running: {
    meaning:
      'The runtime pool has at least one ready pod, and every ready pod confirms the plan of the observed generation.',
    reasons: {
      True: { Running: 'Confirmed by every ready pod.' },
      False: {
        NoRuntime: 'No ready pod.',
        PodCrashLooping: 'No ready pod: a pod keeps crashing; the message has its name, exit code and last output.',
        OOMKilled: 'No ready pod: a pod was killed for exceeding its memory limit.',
        ImagePullBackOff: 'No ready pod: an image cannot be pulled; the message says which and why.',
        PodInvalid: 'No ready pod: a container cannot be created, for example because a Secret is missing.',
        PodRefused:
          'No ready pod: the cluster refuses to create pods, for example because of a quota or an admission policy; the message quotes the error.',
        PodUnschedulable: 'No ready pod: a pod cannot be scheduled; the message has the reasons from the scheduler.',
        PodFailed: 'No ready pod: a pod was evicted or failed.',
        AutoscalerNotFound: 'RuntimePool only: scaling by queue depth is configured, but KEDA is not installed.',
        PlanPending: 'Some pods still run an older plan.',
        PlanRejected: 'A pod rejected the plan; the message says why.',
        SourceFailing: 'A source cannot be read: directory, queue, or address.',
        Held: 'A Hold stops the resource; the message names the Hold and its reason.',
        Paused: '`state: Paused`, or a RuntimePool with `replicas: 0`: it receives and keeps, and delivers nothing.',
        Stopped: '`state: Stopped`: it neither receives nor delivers.',
      },
      Unknown: { Pending: 'No report yet.', RuntimeUnreachable: 'The runtime is not responding.' },
    },
  },
  Tested: {
    meaning: 'Mapping only: its tests ran in the runtime and produced the expected results.',
    reasons: {
      True: { TestsPassed: 'All tests passed.' },
      False: { TestsFailed: 'A test produced an unexpected result; the message names the test and the difference.' },
      Unknown: { Pending: 'Not run yet.', NoTests: 'The mapping declares no tests.' },
    },
  },
  Degraded: {
    meaning: 'The resource is working, but not as specified, or one of its dependencies is failing.',
    reasons: {
      True: {
        LastGoodPlan: 'The latest change is invalid, so the plan of an earlier generation stays active.',
        ConnectorFailing: 'A connector is failing; documents wait and are retried.',
        Held: 'A Hold stops a Connector that it uses, and documents wait there; the message names the Hold and its reason.',
        OrderBlocked:
          'With `ordering`: a failing document blocks later ones with the same key; the message names the key, document, cause and start time.',
        DestinationGone: 'Documents wait for a destination that was removed or renamed; the message names their queue.',
        DatabaseUnavailable:
          'PostgreSQL is unavailable; documents wait in their queues if they have revisions, need control numbers, or need their idempotency key looked up.',
        DatabaseRefused:
          'PostgreSQL does not allow the operator to create the role or schemas of the namespace; pods continue with their existing access.',
        PartlyRunning: 'Some pods do not confirm the plan.',
        PodFailing: 'A pod of the pool is failing while others work; the message names the pod and cause.',
      },
      False: { AsExpected: 'Nothing else is known to be wrong.' },
    },
  },
  Conflicted: {
    meaning:
      'Another resource claims the same thing; the message names it. It is not newly assigned to either until the conflict is resolved.',
    reasons: {
      True: {
        IdentifierConflict: 'Another Partner or the Organization has the same identifier.',
        CredentialConflict: 'Another Partner has the same credential.',
        PathConflict: 'Another Integration has the same HTTP path.',
        TypeConflict: 'Another DocumentType has the same name and version.',
        VirtualHostConflict: 'Broker only: another namespace or cluster has its virtual host.',
      },
      False: { NoConflict: 'No other resource claims the same thing.' },
    },
  },
  Complete: {
    meaning: 'Replay only: the replay finished, and no selected document failed.',
    reasons: {
      True: {
        Completed:
          'Every selected document was sent, and none failed again; the message says how many are still in flight half a minute later.',
        DryRunCompleted: 'The dry run reported what would happen; nothing was sent.',
        NothingSelected: 'No document matches the selector.',
      },
      False: {
        InProgress: 'The replay is selecting or sending documents, or waiting for their outcome.',
        AwaitingApproval: 'More documents are selected than `limit` allows; another person must approve.',
        Blocked:
          'The tracker cannot store the Replay or carry out its next step, and keeps trying; the message has the error.',
        DocumentsFailed: 'Some documents could not be sent, or failed again; status.failures lists some of them.',
        Cancelled: 'The replay was cancelled; documents already sent are not recalled.',
        NoTracker: 'The namespace has no tracker to carry out the replay.',
      },
      Unknown: { Pending: 'No tracker has started the replay yet.' },
    },
  },
  Failed: {
    meaning: 'Replay only, and present only while True: the replay ended, but not every document succeeded.',
    reasons: {
      True: {
        DocumentsFailed: 'Some documents could not be sent, or failed again.',
        Cancelled: 'The replay was cancelled.',
      },
    },
  },
  Ready: {
    meaning:
      'Summarizes the other conditions. When not True, it takes its reason from the first of Accepted, ResolvedRefs, Conflicted, Programmed, Tested and Running that prevents readiness.',
    reasons: {
      True: {
        Ready: 'All conditions are as they should be.',
        Ended: 'Hold only: its time is over, and it stops nothing.',
      },
      Unknown: { Pending: 'The operator has not processed this resource yet.' },
    },
  },
  Reconciling: {
    meaning:
      'Present only while True, with the same reason as Ready: the resource is not ready yet, but needs no change to become ready.',
    reasons: {},
  },
  Stalled: {
    meaning:
      'Present only while True, with the same reason as Ready: the resource is not ready and needs manual intervention.',
    reasons: {},
  },
} as const satisfies Record<string, Declared>;

export type ConditionType = keyof typeof CONDITIONS;
export const CONDITION_TYPES = Object.keys(CONDITIONS) as ConditionType[];

/** Summary conditions: they reuse the reasons of the conditions that Ready summarizes. */
const SUMMARIES: readonly string[] = ['Ready', 'Reconciling', 'Stalled'] satisfies ConditionType[];

/** Whether the reason is declared for that type and status. */
export function isLegal(verdict: Pick<Verdict, 'type' | 'status' | 'reason'>): boolean {
  const { type, status, reason } = verdict;
  const declared = (of: string, at: Condition['status']): boolean => {
    const { reasons }: Declared = CONDITIONS[of as ConditionType];
    return Object.hasOwn(reasons[at] ?? {}, reason);
  };
  if (!Object.hasOwn(CONDITIONS, type)) return false;
  if (!SUMMARIES.includes(type)) return declared(type, status);
  if (type === 'Ready' && declared(type, status)) return true;
  // Any other reason explains why the resource is not ready, so Ready must not be True, and Reconciling or Stalled must
  // be.
  if ((type === 'Ready') === (status === 'True')) return false;
  const against: Condition['status'][] = type === 'Ready' ? [status] : ['False', 'Unknown'];
  return CONDITION_TYPES.some((other) => {
    if (other === 'Conflicted' || other === 'Degraded') return declared(other, 'True');
    return against.some((at) => declared(other, at));
  });
}

/** The schema's maximum length of a message. */
const MESSAGE_LENGTH = 4096;

/**
 * Returns the list with the verdict set, sorted by CONDITION_TYPES. The transition time changes only when status,
 * reason or message does. Returns the same array if nothing changes, so that the caller can skip the write.
 */
export function setCondition(
  list: readonly Condition[] | undefined,
  verdict: Verdict,
  now: Date | string,
  generation: number,
): Condition[] {
  const before = list?.find((condition) => condition.type === verdict.type);
  const message =
    verdict.message.length > MESSAGE_LENGTH ? `${verdict.message.slice(0, MESSAGE_LENGTH - 1)}…` : verdict.message;
  const same =
    before !== undefined &&
    before.status === verdict.status &&
    before.reason === verdict.reason &&
    before.message === message;
  if (same && before.observedGeneration === generation) return list as Condition[];
  const condition: Condition = {
    type: verdict.type,
    status: verdict.status,
    reason: verdict.reason,
    message,
    observedGeneration: generation,
    lastTransitionTime: same ? before.lastTransitionTime : toTime(now),
  };
  const order = (type: string): number => {
    const at = CONDITION_TYPES.indexOf(type as ConditionType);
    return at < 0 ? CONDITION_TYPES.length : at;
  };
  return [...(list ?? []).filter((other) => other.type !== verdict.type), condition].sort(
    (a, b) => order(a.type) - order(b.type) || (a.type < b.type ? -1 : 1),
  );
}

/** RFC 3339 in whole seconds, as Kubernetes writes it. */
const toTime = (now: Date | string): string =>
  typeof now === 'string' ? now : now.toISOString().replace(/\.\d+Z$/, 'Z');
