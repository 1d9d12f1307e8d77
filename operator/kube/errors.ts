/** Kubernetes API errors, classified by what the caller can do about them. */

export type KubeReason =
  | 'NotFound'
  | 'AlreadyExists'
  /** The object changed, or a UID or resourceVersion precondition failed: read again. */
  | 'Conflict'
  | 'Forbidden'
  | 'Unauthorized'
  /** The resourceVersion or continue token is too old: list again. */
  | 'Gone'
  | 'TooManyRequests'
  /** The server rejects the object itself, so retrying will not help. */
  | 'Invalid'
  /** A write got no answer although the API server works. Whether it took effect is unknown. */
  | 'Hanging'
  /** 5xx, connection refused or lost, deadline passed: whether a write took effect is unknown. */
  | 'Unavailable';

export class KubeError extends Error {
  readonly reason: KubeReason;
  /** HTTP status, or 0 if there was no response. */
  readonly status: number;
  readonly retryAfterMs: number | undefined;

  constructor(
    reason: KubeReason,
    status: number,
    message: string,
    options: { retryAfterMs?: number; cause?: unknown } = {},
  ) {
    super(message, { cause: options.cause });
    this.name = 'KubeError';
    this.reason = reason;
    this.status = status;
    this.retryAfterMs = options.retryAfterMs;
  }
}

export const isKube = (error: unknown, ...reasons: KubeReason[]): error is KubeError =>
  error instanceof KubeError && (reasons.length === 0 || reasons.includes(error.reason));

/** Only its message tells a 5xx that comes from an admission webhook from a failure of the API server itself. */
const WEBHOOK = /(failed calling|admission) webhook "/;

/**
 * The API server refuses this one object: by validation, a quota or an admission policy, or because an admission
 * webhook fails or hangs. The leader's fence has no HTTP status.
 */
export const isRefusal = (error: unknown): error is KubeError =>
  isKube(error, 'Hanging') ||
  (isKube(error, 'Invalid', 'Forbidden') && error.status !== 0) ||
  (isKube(error, 'Unavailable') && WEBHOOK.test(error.message));

const BY_STATUS: Record<number, KubeReason> = {
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'NotFound',
  409: 'Conflict',
  410: 'Gone',
  429: 'TooManyRequests',
};

/** Builds an error from a response. The body is a `Status` object, or anything at all if a proxy answered. */
export function errorFromAnswer(status: number, body: string, retryAfter: string | undefined, what: string): KubeError {
  const parsed = parseStatus(body);
  const reason =
    parsed?.reason === 'AlreadyExists'
      ? 'AlreadyExists'
      : (BY_STATUS[status] ?? (status >= 500 ? 'Unavailable' : 'Invalid'));
  const seconds = Number(retryAfter);
  return new KubeError(reason, status, `${what}: ${status} ${parsed?.message ?? body.slice(0, 200)}`, {
    retryAfterMs: retryAfter !== undefined && Number.isFinite(seconds) ? seconds * 1_000 : undefined,
  });
}

/** Builds an error from a watch's ERROR event. */
export function errorFromEvent(object: unknown, what: string): KubeError {
  const { code, reason, message } = (object ?? {}) as { code?: number; reason?: string; message?: string };
  const kind = reason === 'Expired' || reason === 'Gone' ? 'Gone' : (BY_STATUS[code ?? 0] ?? 'Unavailable');
  return new KubeError(
    kind,
    code ?? 0,
    `${what}: ERROR event ${code ?? ''} ${message ?? reason ?? 'without a reason'}`,
  );
}

function parseStatus(body: string): { reason?: string; message?: string } | undefined {
  try {
    const value = JSON.parse(body) as { reason?: string; message?: string } | null;
    return value && typeof value === 'object' ? value : undefined;
  } catch {
    return undefined;
  }
}
