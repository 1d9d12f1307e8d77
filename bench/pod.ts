/**
 * Runs a runtime as a pod would, in a child process that its parent controls. The parent calls `startPod`, which runs
 * this file as a program; it is not meant to be run by hand. Plans are passed as files because they are large.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Plan } from '../runtime/plan.ts';
import { startRuntime } from '../runtime/runtime.ts';
import { folderSecrets } from '../runtime/secrets.ts';
import { createLog } from '../runtime/telemetry/log.ts';

interface PodOptions {
  brokerUri: string;
  databaseUrl: string;
  /** Secrets with their values. */
  secrets: unknown[];
  pool?: string;
}
type Said = { ready: { httpPort: number; adminPort: number } } | { applied: true } | { failed: string };

interface Pod {
  readonly pid: number;
  readonly httpPort: number;
  readonly adminPort: number;
  /** The pod's process. */
  readonly child: ChildProcess;
  /** Activates the plan in that file. Resolves once all of the plan's queues are being consumed. */
  apply(plan: string): Promise<void>;
  kill(): Promise<void>;
}

export async function startPod(options: PodOptions): Promise<Pod> {
  const child = fork(import.meta.filename, [JSON.stringify(options)], {
    execArgv: ['--no-warnings'],
    env: { ...process.env, LOG_LEVEL: 'error' },
  });
  const gone = new Promise<never>((_, reject) => {
    child.once('exit', (code, signal) => reject(new Error(`the runtime ended (${signal ?? code})`)));
  });
  gone.catch(() => {});
  const end = () => child.kill('SIGKILL');
  process.once('exit', end);
  const next = (): Promise<Said> =>
    Promise.race([gone, new Promise<Said>((resolve) => child.once('message', (said) => resolve(said as Said)))]);
  const first = await next();
  if (!('ready' in first)) throw new Error(`the runtime did not start: ${JSON.stringify(first)}`);
  return {
    pid: child.pid!,
    ...first.ready,
    child,
    async apply(plan) {
      child.send(plan);
      const said = await next();
      if ('failed' in said) throw new Error(said.failed);
    },
    async kill() {
      process.off('exit', end);
      const over = new Promise((resolve) => child.once('exit', resolve));
      if (child.kill('SIGKILL')) await over;
    },
  };
}

if (import.meta.main) {
  // A parent that is ended by a signal runs no exit handler. It may also have ended while this file was loading.
  process.once('disconnect', () => process.exit(1));
  if (!process.connected) process.exit(1);
  const { brokerUri, databaseUrl, secrets: values, pool } = JSON.parse(process.argv[2]!) as PodOptions;
  const secrets = folderSecrets();
  secrets.replace(values as Parameters<typeof secrets.replace>[0]);
  const listen = { host: '127.0.0.1', port: 0 };
  const runtime = await startRuntime({
    namespace: 'bench',
    ...(pool !== undefined && { pool }),
    pod: `bench-${process.pid}`,
    brokerUri,
    databaseUrl,
    secrets,
    log: createLog('bench'),
    http: listen,
    admin: listen,
  });
  const say = (said: Said) => process.send!(said);
  process.on('message', (file: string) => {
    const plan = JSON.parse(readFileSync(file, 'utf8')) as Plan;
    runtime.apply(plan).then(
      () => say({ applied: true }),
      (error: Error) => say({ failed: error.stack ?? error.message }),
    );
  });
  say({ ready: { httpPort: runtime.httpPort!, adminPort: runtime.adminPort! } });
}
