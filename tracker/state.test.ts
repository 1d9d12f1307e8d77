import type pg from 'pg';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Reporter } from './state.ts';

it('reports its trouble while the database is down, and keeps the replays that it knew', async () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const replay = { name: 'again', state: 'Running', failed: 0, ttl: null, startedAt: null, finishedAt: null };
  const query = vi.fn().mockResolvedValue({ rows: [replay] });
  const tracked = {
    namespace: 'shop',
    trouble: undefined as string | undefined,
    inForce: undefined,
    failing: new Map(),
    blockedReplays: new Map(),
  };
  const reporter = new Reporter(
    'pod',
    () => [tracked],
    () => ({ query }) as unknown as pg.Pool,
  );
  onTestFinished(() => {
    now.mockRestore();
    return reporter.stop();
  });
  const { revision } = await reporter.after(1, AbortSignal.timeout(10_000));

  tracked.trouble = 'connection refused';
  query.mockImplementation(async () => {
    now.mockReturnValue(60_000);
    throw new Error('connection refused');
  });
  const { namespaces } = await reporter.after(revision, AbortSignal.timeout(4_000));
  expect(namespaces.shop).toMatchObject({ trouble: 'connection refused', replays: { again: { state: 'Running' } } });
});
