/**
 * Holds a sink to its connector's limits: at most `concurrency` requests at a time, started at most `ratePerSecond` a second. These are for all
 * pods together, of which this is one of `pods()`: each has its share, and one request at a time at least.
 * Waiting is in order and does not count against a request's own deadline.
 */
import type { ConnectorPlan } from '../plan.ts';
import type { Sink } from './connector.ts';

export function limited(
  sink: Sink,
  plan: Pick<ConnectorPlan, 'name' | 'concurrency' | 'ratePerSecond'>,
  pods = () => 1,
): Sink {
  const waiting: (() => void)[] = [];
  let running = 0;
  let nextStart = 0;
  let scheduled = false;

  /** Takes a slot if there is one now. */
  const take = (): boolean => {
    if (running >= Math.max(1, Math.floor(plan.concurrency / pods()))) return false;
    if (plan.ratePerSecond) {
      const spacingMs = (pods() * 1_000) / plan.ratePerSecond;
      const now = performance.now();
      if (nextStart > now) {
        if (!scheduled) setTimeout(resume, nextStart - now);
        scheduled = true;
        return false;
      }
      // A tenth of a second of credit, so that timers that fire late do not lower the rate.
      nextStart = Math.max(nextStart, now - 100) + spacingMs;
    }
    running += 1;
    return true;
  };
  const start = (): void => {
    while (waiting.length > 0 && take()) waiting.shift()!();
  };
  const resume = (): void => {
    scheduled = false;
    start();
  };

  const release = (): void => {
    running -= 1;
    start();
  };
  const send: Sink['send'] = (request) => {
    const answer = sink.send(request);
    answer.then(release, release);
    return answer;
  };

  return {
    send(request) {
      if (waiting.length === 0 && take()) return send(request);
      return new Promise<void>((resolve) => waiting.push(resolve)).then(() => send(request));
    },
    close: () => sink.close(),
  };
}
