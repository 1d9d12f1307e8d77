/** What values make of the objects, those of the pool's template among them. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { KubeObject } from '../../operator/kube/types.ts';
import { readTemplate } from '../../operator/reconcile/pools.ts';
import { DATABASE, documents, folder, poolOf, refusal, TRIAL, template } from './render.ts';

interface Pod {
  metadata: { annotations: Record<string, string> };
  spec: {
    containers: [{ env: { name: string; value?: string }[]; volumeMounts: { name: string; mountPath: string }[] }];
    volumes: { name: string; downwardAPI?: { items: [{ path: string; fieldRef: { fieldPath: string } }] } }[];
  };
}
it('gives the operator a template that it takes, and that no upgrade of the operator changes when the runtime is pinned', async () => {
  const pinned = [...DATABASE, '--set', 'runtime.image=crossdock:1'];
  const before = poolOf(await template(...pinned));
  expect(readTemplate(before).map(({ object }) => object.kind)).toEqual([
    ...['ServiceAccount', 'RoleBinding', 'Service', 'Deployment', 'PodDisruptionBudget'],
    ...['Service', 'Deployment', 'NetworkPolicy'],
  ]);
  expect(poolOf(await template(...pinned, '--set', 'image.tag=other,operator.replicas=3'))).toBe(before);
  expect(poolOf(await template(...DATABASE, '--set', 'image.tag=other'))).toContain('image: crossdock:other');
});

it.each([
  ['ClusterIP', undefined],
  ['NodePort', 'Local'],
  ['LoadBalancer', 'Local'],
])('keeps the addresses of clients behind a Service of type %s', async (type, policy) => {
  const types = `runtime.service.type=${type},tracker.console.service.type=${type}`;
  const pool = documents(poolOf(await template(...DATABASE, '--set', types)));
  const specs = pool.flatMap(({ kind, spec }) => (kind === 'Service' ? [spec as Record<string, unknown>] : []));
  expect(specs.map((spec) => spec.externalTrafficPolicy)).toEqual([policy, policy]);
});

it('leaves the number of runtimes to an autoscaler where it is told none', async () => {
  const replicasOf = async (...args: string[]) => {
    const all = documents(poolOf(await template(...DATABASE, ...args)));
    const found = all.find(({ kind, metadata }) => kind === 'Deployment' && metadata.name === 'crossdock-runtime');
    return (found!.spec as { replicas?: number }).replicas;
  };
  expect(await replicasOf()).toBe(2);
  expect(await replicasOf('--set', 'runtime.replicas=0')).toBe(0);
  expect(await replicasOf('--set', 'runtime.replicas=null')).toBe(undefined);
});

it('tells runtimes where traces go, and nothing of traces where nobody asks for them', async () => {
  const asked = poolOf(await template(...DATABASE, '--set', 'tracing.endpoint=http://otel-collector.monitoring:4318'));
  const deployment = documents(asked).find(
    ({ kind, metadata }) => kind === 'Deployment' && metadata.name === 'crossdock-runtime',
  );
  expect(JSON.stringify(deployment)).toContain(
    '{"name":"OTEL_EXPORTER_OTLP_ENDPOINT","value":"http://otel-collector.monitoring:4318"},' +
      '{"name":"OTEL_TRACES_SAMPLER","value":"parentbased_traceidratio"},{"name":"OTEL_TRACES_SAMPLER_ARG","value":"0.1"}',
  );
  expect(poolOf(await template(...DATABASE))).not.toContain('OTEL_');
});

it('has every pod trust the authorities of caBundle, and sends trackers where runtimes go', async () => {
  const bundle = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n';
  const file = join(folder, 'ca.pem');
  writeFileSync(file, bundle);
  const own = ['--set-file', `caBundle=${file}`];
  const placed = ['--set', 'runtime.nodeSelector.disk=fast,runtime.tolerations[0].key=documents'];
  const all = await template(...DATABASE, ...own, ...placed);
  const pods = [...all, ...documents(poolOf(all))].flatMap(({ kind, spec }) =>
    kind === 'Deployment' ? [(spec as { template: Pod }).template] : [],
  );
  expect(pods).toHaveLength(3);
  for (const { metadata, spec } of pods) {
    const [{ env, volumeMounts }] = spec.containers;
    const { mountPath } = volumeMounts.find(({ name }) => name === 'ca')!;
    const [{ path, fieldRef }] = spec.volumes.find(({ name }) => name === 'ca')!.downwardAPI!.items;
    expect(env.filter(({ name }) => name === 'NODE_EXTRA_CA_CERTS')).toMatchObject([{ value: `${mountPath}/${path}` }]);
    const annotation = /^metadata\.annotations\['(.*)'\]$/.exec(fieldRef.fieldPath)![1]!;
    expect(metadata.annotations[annotation]).toBe(bundle);
  }
  const elsewhere = { nodeSelector: { disk: 'fast' }, tolerations: [{ key: 'documents' }] };
  expect(pods.slice(1).map(({ spec }) => spec)).toMatchObject([elsewhere, elsewhere]);

  const twice = ['--set', 'runtime.env[0].name=NODE_EXTRA_CA_CERTS,runtime.env[0].value=/x'];
  expect(await refusal(...DATABASE, ...own, ...twice)).toContain('put all CA certificates into caBundle');
});

it('puts what a cluster asks of pods and Services on all that it and the operator make', async () => {
  const placement = {
    nodeSelector: { disk: 'fast' },
    tolerations: [{ key: 'documents' }],
    affinity: { nodeAffinity: {} },
    priorityClassName: 'high',
  };
  const [podLabels, annotations] = [{ team: 'integration' }, { 'example.com/balancer': 'internal' }];
  const component = { ...placement, podLabels, service: { annotations } };
  const file = join(folder, 'placed.json');
  writeFileSync(
    file,
    JSON.stringify({
      ...{ operator: component, runtime: component, tracker: { console: { service: { annotations } } } },
      imagePullSecrets: ['one', { name: 'two' }],
    }),
  );
  const all = await template(...TRIAL, '--values', file);
  const pool = documents(poolOf(all));
  const imagePullSecrets = [{ name: 'one' }, { name: 'two' }];
  const podsOf = (objects: KubeObject[]) =>
    objects.flatMap(({ kind, spec }) =>
      ['Deployment', 'StatefulSet'].includes(kind) ? [(spec as { template: KubeObject }).template] : [],
    );
  const placed = { metadata: { labels: podLabels }, spec: placement };
  expect(podsOf(pool)).toMatchObject([placed, placed]);
  expect(pool.find(({ kind }) => kind === 'ServiceAccount')).toMatchObject({ imagePullSecrets });
  const own = podsOf(all);
  expect(own).toMatchObject(Array(3).fill({ spec: { imagePullSecrets } }));
  const operator = own.find(({ metadata }) => metadata.labels?.['app.kubernetes.io/component'] === 'operator');
  expect(operator).toMatchObject(placed);
  expect(all.find(({ kind }) => kind === 'Pod')).toMatchObject({ spec: { ...placement, imagePullSecrets } });
  const services = [...all, ...pool].filter(({ kind, metadata }) => kind === 'Service' && metadata.annotations);
  expect(services.map(({ metadata }) => [metadata.name, metadata.annotations])).toEqual([
    ['crossdock-operator', annotations],
    ['crossdock-http', annotations],
    ['crossdock-console', annotations],
  ]);
});

it('leads from each alert to its runbook, at the address that is set, and nowhere without one', async () => {
  const urlsOf = async (...args: string[]) => {
    const all = await template(...DATABASE, '--set', 'prometheusRules.enabled=true', ...args);
    const { groups } = all.find(({ kind }) => kind === 'PrometheusRule')!.spec as {
      groups: { rules: { alert: string; annotations: { runbook_url?: string } }[] }[];
    };
    return groups.flatMap(({ rules }) => rules.map(({ alert, annotations }) => [alert, annotations.runbook_url]));
  };
  const page = 'https://crossdock.example.com/runbooks.html';
  const [set, unset] = [await urlsOf('--set', `prometheusRules.runbookUrl=${page}`), await urlsOf()];
  expect(set).toEqual(unset.map(([alert]) => [alert, `${page}#${alert!.toLowerCase()}`]));
  expect(unset.flatMap(([, url]) => url ?? [])).toEqual([]);
});

it('sizes the young generation of runtimes regardless of their memory limit, unless NODE_OPTIONS is set', async () => {
  const options = async (...args: string[]) => {
    const { spec } = documents(poolOf(await template(...DATABASE, ...args))).find(({ kind }) => kind === 'Deployment')!;
    const [{ env }] = (spec as { template: Pod }).template.spec.containers;
    return env.filter(({ name }) => name === 'NODE_OPTIONS').map(({ value }) => value);
  };
  expect(await options()).toEqual(['--max-semi-space-size=32']);
  expect(await options('--set', 'runtime.env[0].name=NODE_OPTIONS,runtime.env[0].value=--own')).toEqual(['--own']);
});
