/** `crossdock dev` with several runtimes: as with one, and what they tell is told as one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { makeStand, partsOf, post, type Stand, startDevHere, startDevProcess, summary } from './support.ts';

const N = 30;
const numbers = Array.from({ length: N }, (_, i) => `PO-${i + 1}`);

it('several runtimes of a killed process lose nothing and double nothing', async () => {
  await using stand = await makeStand();
  const parts = [...partsOf(stand), '--runtimes', '3'];
  let dev = await startDevProcess(stand, { CROSSDOCK_TEST_KILL_AT: 'outbox.sent:3' }, parts);
  const sent = Promise.all(numbers.map((no) => post(() => dev.http, no)));
  expect(await dev.exited).toBe('SIGKILL');
  dev = await startDevProcess(stand, {}, parts);
  expect(new Set(await sent)).toEqual(new Set([202]));
  const isDone = (rows: Parameters<Parameters<typeof stand.until>[0]>[0]) =>
    summary(rows)['orders/sink Delivered'] === N;
  await stand.until(isDone);
  expect(summary(await stand.accounts())).toEqual({ 'orders/sink Delivered': N });
  const effects = stand.ledger.effects.filter(({ repeated }) => !repeated);
  expect(effects.map(({ body }) => body.number).sort()).toEqual([...numbers].sort());
  await dev.stop();
});

// Without a kill: the repeats that follow one are counted too, and may come after all accounts have ended.
it('report their readiness and metrics as one', async () => {
  await using stand = await makeStand();
  const dev = await startDevProcess(stand, {}, [...partsOf(stand), '--runtimes', '3']);
  const ready = await fetch(`${dev.admin}/readyz`);
  expect([ready.status, await ready.json()]).toEqual([200, { ok: true, reasons: [] }]);
  expect(new Set(await Promise.all(numbers.map((no) => post(() => dev.http, no))))).toEqual(new Set([202]));
  await stand.until((rows) => summary(rows)['orders/sink Delivered'] === N);
  await expect.poll(() => deliveredIn(dev.admin)).toBe(N);
  await dev.stop();
});

it('share what a system can bear', async () => {
  await using stand = await makeStand();
  bears(stand, 3);
  const answers = answersOf(stand);
  await using dev = await startDevHere(stand, { runtimes: 3 });
  expect(new Set(await Promise.all(numbers.map((no) => post(() => dev.http, no))))).toEqual(new Set([202]));
  for (let done = 0; done < N; ) {
    await stand.until(() => answers.length > 0);
    expect(answers.length).toBeLessThanOrEqual(3);
    done += answers.length;
    for (const answer of answers.splice(0)) answer();
  }
  await stand.until((rows) => summary(rows)['orders/sink Delivered'] === N);
});

it('send more at a time from when a system bears more', async () => {
  await using stand = await makeStand();
  bears(stand, 1);
  const answers = answersOf(stand);
  await using dev = await startDevHere(stand);
  expect(new Set(await Promise.all(numbers.map((no) => post(() => dev.http, no))))).toEqual(new Set([202]));
  await stand.until(() => answers.length === 1);
  bears(stand, 5);
  // What was on its way before is still.
  await stand.until(() => answers.length === 6);
  stand.ledger.answer = () => false;
  for (const answer of answers) answer();
  await stand.until((rows) => summary(rows)['orders/sink Delivered'] === N);
});

/** Says in its Connector how many requests the system takes at a time. */
function bears(stand: Stand, concurrency: number): void {
  const base = readFileSync(join(stand.folder, 'base.yaml'), 'utf8');
  const limits = `timeout: 30s, limits: {concurrency: ${concurrency}}`;
  stand.write('base.yaml', base.replace(/timeout: \d+s(, limits: \{.*?\})?/, limits));
}

/** Requests that the system has, each of which it answers when it is called. */
function answersOf({ ledger }: Stand): (() => void)[] {
  const answers: (() => void)[] = [];
  ledger.answer = (effect, response) => {
    answers.push(() => {
      ledger.effects.push(effect);
      response.writeHead(200).end();
    });
    return true;
  };
  return answers;
}

/** All runtimes together. */
async function deliveredIn(admin: string): Promise<number> {
  const text = await (await fetch(`${admin}/metrics`)).text();
  expect(text.match(/^crossdock_broker_healthy (.*)$/m)?.[1]).toBe('1');
  // The tracker's, which has a port of its own in a cluster.
  expect(text).toMatch(/^crossdock_journal_gaps_total\{namespace="[^"]+"\} 0$/m);
  const line = /^crossdock_documents_total\{(?=[^}]*stage="outbox")(?=[^}]*outcome="Delivered")[^}]*\} (\d+)$/m;
  return Number(text.match(line)?.[1] ?? 0);
}
