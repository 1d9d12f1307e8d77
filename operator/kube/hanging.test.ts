import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { KubeError } from './errors.ts';
import { HangingWrites } from './hanging.ts';
import { unavailable } from './transport.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const timeout = unavailable(new DOMException('late', 'TimeoutError'), 'create');
const renewed = (): number => 9_000;
const expired = (): number => {
  throw new KubeError('Forbidden', 0, 'not the leader');
};

test('after a write hangs, only similar ones fail without being sent, and only for a while', async () => {
  const writes = new HangingWrites(renewed);
  const attempt = (what: string, namespace: string, write = async () => 'written') =>
    writes.guard(what, namespace, 9_000, write).catch(({ reason }: KubeError) => reason);
  expect(await attempt('create configmaps', 'shop', () => Promise.reject(timeout))).toBe('Hanging');
  expect(await attempt('create configmaps', 'shop')).toBe('Hanging');
  expect(await attempt('create configmaps', 'other')).toBe('written');
  expect(await attempt('apply secrets', 'shop')).toBe('written');
  vi.advanceTimersByTime(10_000);
  expect(await attempt('create configmaps', 'shop')).toBe('written');
});

test.for([
  ['the lease has expired', expired, 9_000, timeout],
  ['the lease is about to expire', (): number => 1, 9_000, timeout],
  ['the write had little time', renewed, 100, timeout],
  ['the connection was lost', renewed, 9_000, unavailable({ code: 'ECONNRESET' }, 'create')],
] as const)('a failure is not blamed on a webhook if %s', async ([, fence, deadlineMs, error]) => {
  const failing = new HangingWrites(fence).guard('create configmaps', 'shop', deadlineMs, () => Promise.reject(error));
  await expect(failing).rejects.toBe(error);
});
