/** Deliveries by HTTP while PostgreSQL keeps its connections and answers nothing (decision 43). */
import { expect, it } from 'vitest';
import { proxyTo } from '../rabbitmq/proxy.ts';
import { makeStand, post, startDevHere } from './support.ts';
import { poll } from './tables-support.ts';

const PAUSE_MS = 3_000;
/** Longer than the store's query timeout, after which it tries new connections. */
const OUTAGE_MS = 18_000;

it('deliveries by HTTP pause once, for 3 s, when PostgreSQL hangs', async () => {
  await using stand = await makeStand();
  await using line = await proxyTo(stand.databaseUrl);
  await using dev = await startDevHere({ ...stand, databaseUrl: line.uri });
  const timeToDeliver = async (): Promise<number> => {
    const [began, count] = [performance.now(), stand.ledger.effects.length];
    expect(await post(() => dev.http, `PO-${count}`)).toBe(202);
    await poll(async () => stand.ledger.effects.length > count);
    return performance.now() - began;
  };
  await timeToDeliver();

  line.blackhole(true);
  const times: number[] = [];
  for (const end = performance.now() + OUTAGE_MS; performance.now() < end; ) times.push(await timeToDeliver());
  line.blackhole(false);
  line.cut();

  const [first, ...later] = times;
  expect(first).toBeGreaterThanOrEqual(PAUSE_MS);
  expect(first).toBeLessThan(2 * PAUSE_MS);
  expect(Math.max(...later)).toBeLessThan(PAUSE_MS);
});
