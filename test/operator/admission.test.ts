/** What the statuses say when admission control keeps the operator from writing a finalizer, or a webhook fails or hangs. */

import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { FINALIZER } from '../../operator/reconcile/retire.ts';
import { until } from './poll.ts';
import { gone, integration, programmed, simple } from './simple.ts';
import { type Stage, stage } from './stage.ts';

const REFUSED = { status: 'False', reason: 'ObjectRefused' } as const;
const apiVersion = 'admissionregistration.k8s.io/v1';
const only = ({ namespace }: Stage) => ({ matchLabels: { 'kubernetes.io/metadata.name': namespace } });

/** Applies `objects`, and waits until the API server refuses the kubectl command `probe`. `lift` deletes them. */
async function enforce({ plane, namespace }: Stage, objects: object[], probe: string[], refusal: string) {
  const input = objects.map((object) => stringify(object)).join('---\n');
  expect(await plane.kubectl(['apply', '-f', '-'], { input })).toMatchObject({ code: 0 });
  await until('it is enforced', async () =>
    (await plane.kubectl(['-n', namespace, ...probe, '--dry-run=server'])).stderr.includes(refusal),
  );
  const lift = async () => void (await plane.kubectl(['delete', '--ignore-not-found', '-f', '-'], { input }));
  return { lift, [Symbol.asyncDispose]: lift };
}

/** A policy that forbids changing the finalizers of Integration `orders` and Broker `default`. */
function freezeFinalizers(at: Stage) {
  const metadata = { name: at.namespace };
  const resources = ['integrations', 'brokers'];
  const rule = { apiGroups: ['crossdock.dev'], apiVersions: ['*'], operations: ['UPDATE'], resources };
  const expression = 'object.metadata.?finalizers.orValue([]) == oldObject.metadata.?finalizers.orValue([])';
  const spec = {
    matchConstraints: {
      namespaceSelector: only(at),
      resourceRules: [{ ...rule, resourceNames: ['orders', 'default'] }],
    },
    validations: [{ expression, message: 'finalizers are frozen' }],
  };
  const binding = { policyName: metadata.name, validationActions: ['Deny'] };
  return enforce(
    at,
    [
      { apiVersion, kind: 'ValidatingAdmissionPolicy', metadata, spec },
      { apiVersion, kind: 'ValidatingAdmissionPolicyBinding', metadata, spec: binding },
    ],
    ['patch', 'integration', 'orders', '--type=merge', '-p', '{"metadata":{"finalizers":["example.com/probe"]}}'],
    'finalizers are frozen',
  );
}

/** A webhook that is down, so that the API server answers 500 to every write of `resource`. */
function breakWebhook(at: Stage, resource: string, create: string[], port = 1) {
  const webhook = {
    name: 'down.example.com',
    clientConfig: { url: `https://127.0.0.1:${port}/` },
    namespaceSelector: only(at),
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE', 'UPDATE'], resources: [resource] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  const metadata = { name: at.namespace };
  const configuration = { apiVersion, kind: 'ValidatingWebhookConfiguration', metadata, webhooks: [webhook] };
  return enforce(at, [configuration], ['create', ...create, 'probe'], webhook.name);
}

/** A webhook for ConfigMaps that accepts connections and never answers. */
async function hangWebhook(at: Stage) {
  let enforced = false;
  // Until then it fails at once, so that the probe does not have to wait.
  const server = createServer((socket) => (enforced ? socket.on('error', () => {}).resume() : socket.destroy()));
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const webhook = await breakWebhook(at, 'configmaps', ['configmap'], (server.address() as AddressInfo).port);
  enforced = true;
  return webhook;
}

test.concurrent('a finalizer that cannot be added is reported on its resource, and the others are reconciled', async () => {
  await using at = await stage();
  await at.apply(...simple(at), integration('other'));
  await using policy = await freezeFinalizers(at);
  const { url } = await at.runtime();
  at.operate({ runtimes: [{ namespace: at.namespace, url }], timing: { driftMs: 1_000 } });
  const { message } = await at.condition('Integration', 'orders', 'Ready', REFUSED);
  expect(message).toMatch(/add the finalizer.*finalizers are frozen/);
  await at.condition('Broker', 'default', 'Ready', REFUSED);
  await at.condition('Integration', 'orders', 'Running', { status: 'True' });
  await at.condition('Integration', 'other', 'Ready', { status: 'True' });

  await policy.lift();
  await at.condition('Integration', 'orders', 'Ready', { status: 'True' });
  await at.condition('Broker', 'default', 'Ready', { status: 'True' });
  expect((await at.get('Integration', 'orders'))!.metadata).toMatchObject({ finalizers: [FINALIZER] });
});

test.concurrent('a finalizer that cannot be removed is reported on its resource, and the others are reconciled', async () => {
  await using at = await stage();
  at.operate({ timing: { driftMs: 1_000 } });
  await at.apply(...simple(at), integration('other'));
  await programmed(at);
  await using policy = await freezeFinalizers(at);
  await at.remove('Integration', 'orders');
  const { message } = await at.condition('Integration', 'orders', 'Ready', REFUSED);
  expect(message).toMatch(/remove the finalizer.*finalizers are frozen/);
  await at.apply(integration('other', { delivery: { retry: 3 } }));
  await at.condition('Integration', 'other', 'Programmed', { status: 'True' });
  await at.remove('Integration', 'other');
  await gone(at, 'other');

  await policy.lift();
  await gone(at, 'orders');
});

test.concurrent('a Broker whose finalizer cannot be removed says so', async () => {
  await using at = await stage();
  at.operate({ timing: { driftMs: 1_000 } });
  await at.apply(...simple(at));
  await programmed(at);
  await using policy = await freezeFinalizers(at);
  await at.remove('Broker', 'default');
  expect((await at.condition('Broker', 'default', 'Ready', REFUSED)).message).toMatch(/remove the finalizer/);
  await policy.lift();
  await until('the Broker is gone', async () => !(await at.get('Broker', 'default')));
});

test.concurrent('a plan that fails at a webhook is reported, and published once the webhook is gone', async () => {
  await using at = await stage();
  at.operate({ timing: { driftMs: 1_000 } });
  await at.apply(...simple(at));
  await programmed(at);
  await using webhook = await breakWebhook(at, 'configmaps', ['configmap']);
  await at.apply(integration('orders', { delivery: { retry: 3 } }));
  const { message } = await at.condition('Integration', 'orders', 'Ready', REFUSED);
  expect(message).toMatch(/500 .*failed calling webhook "down.example.com".*generation 1 stays/);
  await webhook.lift();
  await programmed(at);
});

test.concurrent('a plan that hangs at a webhook is reported, and published once the webhook is gone', async () => {
  await using at = await stage();
  at.operate({ timing: { driftMs: 1_000 } });
  await at.apply(...simple(at));
  await programmed(at);
  await using webhook = await hangWebhook(at);
  await at.apply(integration('orders', { delivery: { retry: 3 } }));
  const { message } = await at.condition('Integration', 'orders', 'Ready', REFUSED);
  expect(message).toMatch(/create configmaps: no answer.*admission webhook.*generation 1 stays/);
  await webhook.lift();
  await programmed(at);
});

test.concurrent('a Secret that fails at a webhook is reported', async () => {
  await using at = await stage();
  await at.apply(...simple(at));
  await using webhook = await breakWebhook(at, 'secrets', ['secret', 'generic']);
  at.operate({ timing: { driftMs: 1_000 } });
  const { message } = await at.condition('Integration', 'orders', 'Ready', REFUSED);
  expect(message).toMatch(/crossdock-broker.*down.example.com/);
  await webhook.lift();
  await programmed(at);
});
