/** Latency at a steady rate: documents are put in one by one, and come out mapped; the time between is what their sender feels. */
import { setTimeout as sleep } from 'node:timers/promises';
import { connectBroker } from '../../runtime/broker/amqp.ts';
import type { OutgoingMessage } from '../../runtime/broker/broker.ts';
import { cpuMs, quantile } from '../measure.ts';
import { type Command, Pods } from './pods.ts';

export interface Latency {
  p50Ms: number;
  p99Ms: number;
  /** CPU time per document at this rate, of the candidate and the broker together. Batches are small, so it is far above a drain's. */
  steadyCpuMicros: number;
}
interface Pace {
  uri: string;
  from: string;
  to: string;
  /** Documents per second. */
  rate: number;
  seconds: number;
  command: Command;
  brokerPid: number;
  message(n: number): OutgoingMessage;
}

const TICK_MS = 1;
/** Documents that are sent first, in bursts, and not counted: enough for the JIT compilers of Node and Java to finish. */
const WARM_UP = 20_000;
const BURST = 1_000;
/** The start of the steady rate is not counted either: the broker is still cleaning up after the bursts. */
const SETTLE_SECONDS = 2;
/** A start of a JVM, and what was left behind by a stall. */
const DEADLINE_MS = 60_000;
const log = { info() {}, warn() {}, error: console.error };

export async function pace(options: Pace): Promise<Latency> {
  const { uri, from, to, rate, seconds, command, brokerPid, message } = options;
  const pods = new Pods(command, 1);
  const broker = await connectBroker({ uri, name: 'bench', log });
  try {
    const first = WARM_UP + rate * SETTLE_SECONDS;
    const total = first + rate * seconds;
    const sentAt = new Float64Array(total + 1);
    const took = new Float64Array(total + 1);
    let arrived = 0;
    await broker.consume({
      queue: to,
      prefetch: 2_000,
      onDelivery(delivery) {
        // Both what goes in and what comes out name the order so.
        const n = Number(/"PO-(\d+)"/.exec(delivery.body.toString('latin1'))?.[1]);
        took[n] = performance.now() - sentAt[n]!;
        arrived++;
        delivery.ack();
      },
    });
    const until = async (count: number) => {
      for (const end = performance.now() + DEADLINE_MS; arrived < count; ) {
        await pods.use();
        if (performance.now() > end) throw new Error(`${arrived} of ${count} came out: ${pods.words}`);
        await sleep(5);
      }
    };
    const send = (n: number) => {
      sentAt[n] = performance.now();
      void broker.publish({ ...message(n), exchange: '', routingKey: from });
    };
    let next = 0;
    while (next < WARM_UP) {
      for (let i = 0; i < BURST; i++) send(next++);
      await until(next - BURST);
    }
    await until(next);
    const began = performance.now();
    const sendSteadily = async (end: number) => {
      while (next < end) {
        const due = Math.min(end, WARM_UP + Math.floor(((performance.now() - began) / 1000) * rate));
        while (next < due) send(next++);
        await sleep(TICK_MS);
      }
      return (await pods.use()).cpu + cpuMs(brokerPid);
    };
    const cpuBefore = await sendSteadily(first);
    const cpuAfter = await sendSteadily(total);
    await until(total);
    const counted = [...took.slice(first, total)];
    return {
      p50Ms: quantile(counted, 0.5),
      p99Ms: quantile(counted, 0.99),
      steadyCpuMicros: ((cpuAfter - cpuBefore) * 1000) / counted.length,
    };
  } finally {
    await broker.close();
    await pods.stop();
  }
}
