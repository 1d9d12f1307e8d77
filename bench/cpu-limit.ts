/**
 * Limits the CPU that processes get, as Kubernetes does for a container: by a Linux control group, or to certain cores.
 * This lets one small machine show what happens when only the broker, or only the pods, run out of CPU.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = '/sys/fs/cgroup';
/** A tenth of the usual period, so that a limited process runs slowly rather than in bursts. */
const PERIOD_MICROS = 10_000;

/** Where the CPU controller is, and which files set a limit, in either version of control groups. */
const versionOf = (quota: number) =>
  existsSync(join(ROOT, 'cgroup.controllers'))
    ? { mount: ROOT, own: /^0::(.*)$/m, files: { 'cpu.max': `${quota} ${PERIOD_MICROS}` } }
    : {
        mount: join(ROOT, 'cpu'),
        own: /^\d+:cpu(?:,cpuacct)?:(.*)$/m,
        files: { 'cpu.cfs_period_us': PERIOD_MICROS, 'cpu.cfs_quota_us': quota },
      };

/**
 * Gives a process, with all its threads, at most `cores` (0.1 or more) until the result is disposed of or this process
 * exits. Throws if control groups cannot be written, which needs root.
 */
export function limitCpu(pid: number, cores: number): Disposable {
  const { mount, own, files } = versionOf(Math.round(cores * PERIOD_MICROS));
  const group = join(mount, `crossdock-bench-${pid}`);
  const release = () => {
    process.off('exit', release);
    if (!existsSync(group)) return;
    const home = join(mount, own.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1] ?? '');
    for (const member of readFileSync(join(group, 'cgroup.procs'), 'utf8').match(/\d+/g) ?? [])
      writeFileSync(join(home, 'cgroup.procs'), member);
    rmdirSync(group);
  };
  try {
    mkdirSync(group);
    for (const [file, value] of Object.entries(files)) writeFileSync(join(group, file), String(value));
    writeFileSync(join(group, 'cgroup.procs'), String(pid));
  } catch (cause) {
    release();
    throw new Error(`A CPU limit needs root and a writable ${mount}: ${(cause as Error).message}`, { cause });
  }
  process.once('exit', release);
  return { [Symbol.dispose]: release };
}

/**
 * Confines a process, with all its threads, to one half of the cores that this process may use, until the result is
 * disposed of. Throws if there is only one core, or no `taskset` (util-linux).
 */
export function pinToHalf(pid: number, half: 'First' | 'Second'): Disposable {
  const allowed = /^Cpus_allowed_list:\s*(.*)$/m.exec(readFileSync('/proc/self/status', 'utf8'))![1]!;
  const all = allowed.split(',').flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, n) => first + n);
  });
  if (all.length < 2) throw new Error('Separate cores need a machine with at least two');
  const pin = (cores: number[]) =>
    void execFileSync('taskset', ['--all-tasks', '--pid', '--cpu-list', cores.join(), String(pid)]);
  const middle = Math.floor(all.length / 2);
  pin(half === 'First' ? all.slice(0, middle) : all.slice(middle));
  return { [Symbol.dispose]: () => pin(all) };
}
