import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createVitest } from 'vitest/node';

it('--maxWorkers=1, by which test/run.ts reruns files one by one, holds for every project', async () => {
  const vitest = await createVitest('test', { root: join(import.meta.dirname, '..'), watch: false, maxWorkers: 1 });
  onTestFinished(() => vitest.close());
  const workers = vitest.projects.map(({ config }) => config.maxWorkers ?? vitest.config.maxWorkers);
  expect(new Set(workers)).toEqual(new Set([1]));
});
