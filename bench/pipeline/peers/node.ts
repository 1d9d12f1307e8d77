/**
 * The least that Node.js can do for this job: Crossdock's AMQP client, a map by hand and ajv, and nothing else. What
 * separates this from the limit is the cost of JSON in JavaScript; what separates Crossdock from this is its own.
 */
import { Ajv } from 'ajv';
import addFormats from 'ajv-formats';
import { connectBroker } from '../../../runtime/broker/amqp.ts';
import { mapped, type Source, schema } from '../documents.ts';

const { BENCH_URI = '', BENCH_IN = '', BENCH_OUT = '' } = process.env;
const ajv = new Ajv();
addFormats.default(ajv);
const validate = ajv.compile(schema);

const log = { info() {}, warn: console.error, error: console.error };
const broker = await connectBroker({ uri: BENCH_URI, name: 'bench', log });
await broker.consume({
  queue: BENCH_IN,
  prefetch: 400,
  async onDelivery(delivery) {
    const { contentType, headers, messageId = '' } = delivery;
    const target = mapped(JSON.parse(delivery.body.toString()) as Source);
    if (!validate(target)) throw new Error(ajv.errorsText(validate.errors));
    const body = Buffer.from(JSON.stringify(target));
    await broker.publish({ exchange: '', routingKey: BENCH_OUT, contentType, headers, messageId, body });
    delivery.ack();
  },
});
