import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { commands } from '../cli/commands.ts';
import { onCall } from '../cli/on-call.ts';
import type { Task, Told } from '../runtime/mapping/apart.ts';
import { run } from '../standalone/process.ts';
import { bundle, FOLDER } from './bundle.ts';

let root: string;
beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'crossdock-bundle-'));
  for (const entry of (await bundle(join(import.meta.dirname, '..'))).entries) {
    mkdirSync(join(root, dirname(entry.path)), { recursive: true });
    if (entry.type === 'File') writeFileSync(join(root, entry.path), entry.data);
  }
});
afterAll(() => rmSync(root, { recursive: true }));

test('the command has what a person on call needs, and nothing that needs a clone', async () => {
  const help = await run(process.execPath, [join(root, FOLDER, 'crossdock.mjs'), '--help']);
  const verbs = [...help.matchAll(/^ {2}([a-z][\w-]*) /gm)].map(([, verb]) => verb!);
  expect(verbs.filter((verb) => Object.hasOwn(commands, verb))).toEqual(Object.keys(onCall));
});

test('the thread for expressions that take long is a program of its own, beside the others', async () => {
  const thread = new Worker(join(root, FOLDER, 'apart-thread.mjs'));
  onTestFinished(async () => void (await thread.terminate()));
  const task: Task = {
    source: '$uppercase(a)',
    name: 'a test',
    input: { a: 'x' },
    bindings: undefined,
    form: {},
    tables: {},
  };
  const told = new Promise<Told>((resolve, reject) => thread.once('message', resolve).once('error', reject));
  thread.postMessage(task);
  expect(await told).toMatchObject({ json: new TextEncoder().encode('"X"') });
});
