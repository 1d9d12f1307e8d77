/** Accounts that stay in flight although no message is left, and how an operator finds and ends them. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readAudit } from '../../tracker/acts/audit.ts';
import { makeStand, post, type Stand, startDevProcess, summary } from '../standalone/support.ts';
import { crossdock } from '../support/command.ts';

const edit = (stand: Stand, from: string, to: string) =>
  stand.write('base.yaml', readFileSync(join(stand.folder, 'base.yaml'), 'utf8').replace(from, to));
const inFlight = (stand: Stand, ...more: string[]) => crossdock(['in-flight', ...more, '-n', stand.namespace]);
const writeOff = (stand: Stand, ...ids: string[]) =>
  inFlight(stand, 'write-off', ...ids, '--destination', 'orders/sink', '--by', 'kim', '--reason', 'INC-4711');
const atSink = async (stand: Stand, outcome: string, count = 1) => {
  const matching = (rows: Awaited<ReturnType<Stand['accounts']>>) =>
    rows.filter((row) => row.destination === 'orders/sink' && row.outcome === outcome);
  return matching(await stand.until((rows) => matching(rows).length === count)).map(({ document }) => document);
};
async function start(stand: Stand) {
  const dev = await startDevProcess(stand);
  onTestFinished(() => dev.stop());
  return dev;
}
async function standOfTest() {
  const stand = await makeStand();
  onTestFinished(() => stand[Symbol.asyncDispose]());
  return stand;
}

it('a destination that is no longer chosen after a crash is listed until it is written off', async () => {
  const stand = await standOfTest();
  edit(stand, 'timeout: 2s', 'timeout: 60s');
  stand.ledger.answer = () => true;
  const killed = await start(stand);
  expect(await post(() => killed.http, 'PO-1')).toBe(202);
  const [id = ''] = await atSink(stand, 'Expected');
  await stand.until(() => stand.ledger.requests === 1);
  killed.child.kill('SIGKILL');
  await killed.exited;

  edit(stand, '{name: sink, system', `{name: sink, when: 'number != "PO-1"', system`);
  stand.ledger.answer = () => false;
  const dev = await start(stand);
  expect(await post(() => dev.http, 'PO-2')).toBe(202);
  const [delivered = ''] = await atSink(stand, 'Delivered');
  expect(stand.ledger.effects.map(({ body }) => body.number)).toEqual(['PO-2']);
  expect(summary(await stand.accounts())).toEqual({ 'orders/sink InFlight': 1, 'orders/sink Delivered': 1 });
  expect((await inFlight(stand, 'list')).out).toMatch(new RegExp(`${id} +orders/sink +PO-1 +no attempt recorded`));

  const refused = await writeOff(stand, id, delivered);
  expect(refused).toMatchObject({
    code: 1,
    error: expect.stringContaining(`Not in flight at orders/sink: ${delivered}`),
  });
  expect(await readAudit(stand.database, stand.namespace)).toEqual([]);

  expect(await writeOff(stand, id)).toMatchObject({ code: 0, out: '1 document written off at orders/sink\n' });
  await atSink(stand, 'Discarded');
  expect((await inFlight(stand, 'list')).out).toBe('No documents are in flight.\n');
  const trace = await crossdock(['trace', 'PO-1', '-n', stand.namespace]);
  expect(trace.out).toContain('written off by kim: INC-4711');
  expect(trace.out).not.toContain('in flight');
  expect(await readAudit(stand.database, stand.namespace)).toMatchObject([
    { actor: 'kim', act: 'DocumentWrittenOff', target: `Document/${id}`, reason: 'INC-4711' },
  ]);
});

it('a shipment that was written off while it waited in its outbox still shows its outcome', async () => {
  const stand = await standOfTest();
  stand.write(
    'hold.yaml',
    `apiVersion: crossdock.dev/v1alpha1
kind: Hold
metadata: {name: move, namespace: ${stand.namespace}}
spec: {targetRef: {kind: Connector, name: sink}, direction: Outbound, reason: the ERP is being moved}`,
  );
  stand.ledger.answer = ({ body }, response) => body.number === 'PO-2' && Boolean(response.writeHead(422).end());
  const dev = await start(stand);
  for (const number of ['PO-1', 'PO-2']) expect(await post(() => dev.http, number)).toBe(202);
  expect(await writeOff(stand, ...(await atSink(stand, 'Expected', 2)))).toMatchObject({ code: 0 });
  await atSink(stand, 'Discarded', 2);
  rmSync(join(stand.folder, 'hold.yaml'));
  await atSink(stand, 'Delivered');
  await atSink(stand, 'DeadLettered');
});
