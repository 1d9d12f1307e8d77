/** Messages that end the process which takes them, as one does that is larger in memory than the pod. */
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { connectBroker } from '../../runtime/broker/amqp.ts';
import type { Delivery } from '../../runtime/broker/broker.ts';
import { deriveId } from '../../runtime/canonical.ts';
import { DEAD_LETTERS, inbox } from '../../runtime/names.ts';
import { readLetter } from '../../runtime/pipeline/letters.ts';
import { documentMessage } from '../../runtime/pipeline/messages.ts';
import { rawMessage } from '../../runtime/pipeline/raw-interchange.ts';
import { makeOrderingStand } from './ordering-support.ts';

/** Who reads it is killed as by the kernel, except when reading the headers for its dead letter. */
const ENDED_BY_POISON = `
  const parse = JSON.parse;
  JSON.parse = (text, ...more) => {
    if (text.includes('"poison"') && !new Error().stack.includes('at buryUnexpected')) process.kill(process.pid, 'SIGKILL');
    return parse(text, ...more);
  };`;
const env = { NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(ENDED_BY_POISON)}` };

const id = deriveId('poison');
const body = Buffer.from('{"sku":"poison","n":1}');
const about = { id, receivedAt: Date.now(), epoch: 0, contentType: 'application/json', body };
const raw = rawMessage({ ...about, channel: 'integration/stock', label: 'poison.json' });
const level = { ...about, type: 'level.v1', origin: 'system', source: 'stock', keys: {}, bodyHash: '' } as const;
/** Its order key can be computed from the body. Its headers are read later, when it is routed. */
const late = { ...level, body: Buffer.from('{"sku":"late","n":1}'), keys: { item: ['poison'] } };

it.each([
  ['as it came', '', raw],
  ['in an order', 'ordering: {keyExpression: sku}', documentMessage(level, [inbox('stock')])],
  ['after its key is known', 'ordering: {keyExpression: sku}', documentMessage(late, [inbox('stock')])],
])(
  'a document that ends each runtime that takes it, %s, becomes a dead letter, and all others are delivered',
  async (_, ordering, poison) => {
    await using stand = await makeOrderingStand(() => 200);
    const plan = await stand.plan(ordering);
    const broker = await connectBroker({
      uri: stand.brokerUri,
      name: 'test',
      log: { info() {}, warn() {}, error() {} },
    });
    onTestFinished(() => broker.close());
    await broker.publish(poison);
    const items = Array.from({ length: 300 }, (_, n) => ({ sku: `item-${n % 20}` }));
    await stand.accept(items);
    let over = false;
    // As the kubelet does.
    const keepRunning = async () => {
      while (!over) await (await stand.start(plan, env)).exited;
    };
    const kept = [keepRunning(), keepRunning()];
    const letters: Delivery[] = [];
    await broker.consume({ queue: DEAD_LETTERS, prefetch: 10, onDelivery: (letter) => void letters.push(letter) });
    await stand.until('a dead letter', () => letters.length > 0);
    await stand.until('all others', () => [...stand.effects().values()].flat().length === items.length);
    over = true;
    for (const { child } of stand.pods) child.kill('SIGKILL');
    await Promise.all(kept);
    expect(letters.map((letter) => readLetter(letter))).toMatchObject([{ code: 'runtime.ended', document: id }]);
  },
);

it('a document that ends each runtime only after a while becomes a dead letter, and slow ones beside it do not', async () => {
  let crashes = 0;
  await using stand = await makeOrderingStand(async ({ sku }, response) => {
    // Like a response that exhausts memory. The others take longer, so they are in flight at that time.
    await sleep(sku === 'poison' ? 600 : 1_200);
    if (sku !== 'poison') return response.destroyed ? 503 : 200;
    crashes += 1;
    for (const { child } of stand.pods) child.kill('SIGKILL');
    await Promise.all([...stand.pods].map(({ exited }) => exited));
    return 503;
  });
  const plan = await stand.plan('');
  const broker = await connectBroker({ uri: stand.brokerUri, name: 'test', log: { info() {}, warn() {}, error() {} } });
  onTestFinished(() => broker.close());
  const letters: Delivery[] = [];
  await broker.consume({ queue: DEAD_LETTERS, prefetch: 10, onDelivery: (letter) => void letters.push(letter) });
  await stand.accept(['a', 'b', 'poison', 'c', 'd', 'e'].map((sku) => ({ sku })));
  const isOver = () => stand.effects().size + letters.length === 6;
  while (!isOver()) {
    expect(crashes).toBeLessThan(10);
    const pod = await stand.start(plan);
    await stand.until('a crash, or each is delivered or a dead letter', () => !stand.pods.has(pod) || isOver());
  }
  const poison = { code: 'runtime.ended', document: deriveId('ordering', 'poison', 1) };
  expect(letters.map((letter) => readLetter(letter))).toMatchObject([poison]);
});
