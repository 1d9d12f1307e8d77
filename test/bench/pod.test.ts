/** The runtime process that benchmarks start. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';
import { testVhost } from '../support/broker.ts';
import { testDatabase } from '../support/database.ts';

const BENCHMARK = `
  import { startPod } from ${JSON.stringify(new URL('../../bench/pod.ts', import.meta.url))};
  const { pid } = await startPod(JSON.parse(process.argv[1]));
  console.log(pid);
`;

test('the pod ends when its benchmark is interrupted', async () => {
  await using vhost = await testVhost();
  const database = await testDatabase();
  onTestFinished(() => database.remove());
  const options = JSON.stringify({ brokerUri: vhost.uri, databaseUrl: database.url, secrets: [] });
  const benchmark = spawn(process.execPath, ['--no-warnings', '--input-type=module', '-e', BENCHMARK, options], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [pid] = await once(createInterface(benchmark.stdout), 'line');
  // The pod inherits the benchmark's output, which therefore stays open until both have ended.
  const ended = () => benchmark.stdout.readableEnded;
  onTestFinished(() => void (ended() || process.kill(Number(pid), 'SIGKILL')));

  benchmark.kill('SIGINT');
  await expect.poll(ended).toBe(true);
});
