/** Who is late is told to a real HTTP server and a real mail server. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { SMTPServer } from 'smtp-server';
import { expect, it } from 'vitest';
import type { ConnectorPlan } from '../../runtime/plan.ts';
import { folderSecrets } from '../../runtime/secrets.ts';
import type { Message } from '../../tracker/deadlines/message.ts';
import { countNotifications, dropOld } from '../../tracker/deadlines/outbox.ts';
import type { NotifyPlan } from '../../tracker/plan.ts';
import { order, response } from '../../tracker/process/test-support.ts';
import { about, DEADLINE_MS, database, HOUR, planOf, policy, run, write } from './deadlines-support.ts';
import { until } from './support.ts';

interface Heard {
  path: string;
  key: string;
  auth: string;
  body: unknown;
}
async function hearing(): Promise<AsyncDisposable & { url: string; heard: Heard[]; answers: number[] }> {
  const heard: Heard[] = [];
  const answers: number[] = [];
  const server = createServer(async (request, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    heard.push({
      path: request.url!,
      key: String(request.headers['idempotency-key']),
      auth: String(request.headers.authorization),
      body: JSON.parse(Buffer.concat(chunks).toString()),
    });
    if (request.url === '/silent') return;
    response.statusCode = answers.shift() ?? 200;
    response.end();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    heard,
    answers,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
const connector = (more: Partial<ConnectorPlan>): ConnectorPlan => ({
  part: 'connector',
  name: 'operations',
  timeoutMs: 2_000,
  concurrency: 2,
  ...more,
});
const EVENTS: NotifyPlan['events'] = ['Breach', 'Recovery'];

it.concurrent('a storm is one message, tried again with the same key, repeated quietly, and then it is over', async () => {
  const namespace = 'storm';
  await using web = await hearing();
  web.answers.push(503);
  const notify: NotifyPlan = {
    connector: connector({ http: { url: web.url, auth: { bearer: { secretKeyRef: { name: 'ops', key: 'token' } } } } }),
    events: EVENTS,
    repeatEveryMs: 3_500,
    webhook: { path: '/sla' },
  };
  const secrets = folderSecrets([{ metadata: { name: 'ops' }, stringData: { token: 'canary-s3' } }]);
  const now = Date.now() - HOUR;
  const keys = Array.from({ length: 142 }, (_, i) => `PO-${1000 + i}`);
  await write(
    namespace,
    keys.map((key, i) => ({ ...about(key, order([1]), now + i), source: `partner/p${i % 3}` })),
  );
  await using running = run(namespace, planOf([policy({ notify: [notify] })]), secrets);
  await until('taken', () => web.heard.length >= 2);
  const [first, second] = web.heard as [Heard, Heard];
  expect(first).toMatchObject({ path: '/sla', auth: 'Bearer canary-s3' });
  expect(second.key).toBe(first.key);
  expect(second.body).toEqual(first.body);
  expect(first.body).toMatchObject({
    event: 'Breach',
    text: '142 purchase orders of 3 partners are late: Confirmed',
    severity: 'Critical',
    transactions: 142,
    more: 92,
  } satisfies Partial<Message>);
  expect((first.body as Message).items[0]).toMatchObject({
    key: 'PO-1000',
    partner: 'p0',
    dueAt: new Date(now + DEADLINE_MS).toISOString(),
  });
  await until('repeated', () => web.heard.length >= 3);
  expect(web.heard[2]!.body).toMatchObject({
    event: 'Reminder',
    text: '142 purchase orders of 3 partners are still late: Confirmed',
  });
  await write(
    namespace,
    keys.map((key) => about(key, response())),
  );
  await until('over', () => web.heard.some(({ body }) => (body as Message).event === 'Recovery'));
  await running.settled();
  await until('all told', async () => {
    const { rowCount } = await database.query('select from notices where namespace = $1', [namespace]);
    return rowCount === 0;
  });
  const over = web.heard.map(({ body }) => body as Message).filter(({ event }) => event === 'Recovery');
  expect(over.reduce((sum, { transactions }) => sum + transactions, 0)).toBe(142);
  expect(over.length).toBeLessThanOrEqual(20);
  const { rows } = await database.query('select error from notifications where namespace = $1 and error is not null', [
    namespace,
  ]);
  expect(JSON.stringify(rows)).not.toContain('canary');
});

it.concurrent('each recipient is told in order, and a mended address gets what waits', async () => {
  const namespace = 'order';
  await using web = await hearing();
  const away = () => web.answers.splice(0, 100, ...Array(100).fill(503));
  const back = () => web.answers.splice(0, 100);
  const to = (path: string) =>
    planOf([
      policy({ notify: [{ connector: connector({ http: { url: web.url } }), events: EVENTS, webhook: { path } }] }),
    ]);
  away();
  await using running = run(namespace, to('/old'));
  await write(namespace, [about('PO-1', order([1]), Date.now() - HOUR)]);
  // The next try is four seconds later.
  await until('refused again and again', () => web.heard.length === 3);
  await write(namespace, [about('PO-1', response())]);
  back();
  const events = (path: string) =>
    web.heard.flatMap((one) => (one.path === path ? `${(one.body as Message).event} ${one.key}` : []));
  await until('no longer late', () => events('/old').some((one) => one.startsWith('Recovery')));
  const told = events('/old');
  expect(told).toEqual([...Array(4).fill(told[0]), expect.stringMatching(/^Recovery/)]);
  expect(told[0]).toMatch(/^Breach/);

  away();
  await write(namespace, [about('PO-2', order([1]), Date.now() - HOUR)]);
  await until('refused', () => events('/old').length > 5);
  const waiting = events('/old').at(-1);
  running.use(to('/new'));
  back();
  await until('taken at the new address', () => events('/new').length > 0);
  expect(events('/new')).toEqual([waiting]);
  expect(running.notifier.failing.size).toBe(0);
});

it.concurrent('who does not answer keeps nobody else waiting', async () => {
  const namespace = 'silent';
  await using web = await hearing();
  const notify = ['/silent', '/awake'].map((path) => ({
    connector: connector({ name: path, http: { url: web.url }, timeoutMs: HOUR }),
    events: EVENTS,
    webhook: { path },
  }));
  const heard = (path: string) => web.heard.filter((one) => one.path === path).length;
  await using _ = run(namespace, planOf([policy({ notify })]));
  await write(namespace, [about('PO-1', order([1]), Date.now() - HOUR)]);
  await until('asked', () => heard('/silent') > 0);
  await write(namespace, [about('PO-1', response())]);
  await until('the other knows all', () => heard('/awake') === 2);
  expect(heard('/silent')).toBe(1);
});

it.concurrent('that a warning is over is told only to those who were warned', async () => {
  const namespace = 'averted';
  await using web = await hearing();
  const to = (path: string, events: NotifyPlan['events']): NotifyPlan => ({
    connector: connector({ http: { url: web.url } }),
    events,
    webhook: { path },
  });
  const objectives = [{ ...policy().objectives[0]!, within: { from: 'Released', ms: 4 * HOUR } }];
  const notify = [to('/late', EVENTS), to('/near', ['Warning', ...EVENTS])];
  await using _ = run(namespace, planOf([policy({ objectives, notify })]));
  const events = (path: string) => web.heard.flatMap((one) => (one.path === path ? (one.body as Message).event : []));
  await write(namespace, [about('PO-1', order([1]), Date.now() - 3 * HOUR)]);
  await until('warned', () => events('/near').includes('Warning'));
  await write(namespace, [about('PO-1', response())]);
  await until('over', () => events('/near').includes('Recovery'));
  await write(namespace, [about('PO-2', order([1]), Date.now() - 5 * HOUR)]);
  await until('late', () => events('/late').includes('Breach'));
  expect(events('/late')).toEqual(['Breach']);
});

it.concurrent('what is late still is repeated, however often something new is late', async () => {
  const namespace = 'repeated';
  await using web = await hearing();
  const notify = {
    connector: connector({ http: { url: web.url } }),
    events: EVENTS,
    repeatEveryMs: 3_000,
    webhook: {},
  };
  await using _ = run(namespace, planOf([policy({ notify: [notify] })]));
  const events = () => web.heard.map(({ body }) => (body as Message).event);
  const isTold = (late: string) =>
    web.heard.some(({ body }) => (body as Message).items.some(({ key }) => key === late));
  for (let n = 1; n < 30 && !events().includes('Reminder'); n++) {
    await write(namespace, [about(`PO-${n}`, order([1]), Date.now() - HOUR)]);
    await until('told', () => isTold(`PO-${n}`));
  }
  expect(events()).toContain('Reminder');
  expect(events().indexOf('Reminder')).toBeGreaterThan(1);
});

it.concurrent('who is to be told only since something is late is told of it with the next repetition', async () => {
  const namespace = 'newcomer';
  await using web = await hearing();
  const to = (path: string): NotifyPlan => ({
    connector: connector({ http: { url: web.url } }),
    events: EVENTS,
    repeatEveryMs: 300_000,
    alertmanager: { path },
  });
  await using running = run(namespace, planOf([policy({ notify: [to('/old')] })]));
  await write(namespace, [about('PO-1', order([1]), Date.now() - HOUR)]);
  await until('fires', () => web.heard.length === 1);
  running.use(planOf([policy({ notify: [to('/new')] })]));
  await until('fires there, too', () => web.heard.length === 2);
  expect(web.heard[1]).toMatchObject({ path: '/new', body: [{ annotations: { example: 'PO-1' } }] });
});

it('what was told is known for longer than it takes until it is repeated', async () => {
  const namespace = 'seldom';
  const DAY = 24 * HOUR;
  await database.query(
    `insert into notifications (namespace, id, policy, recipient, connector, event, body, at, next_at)
     select $1, id, 'response', 'r', 'c', 'Reminder', '{}', at, null from unnest($2::text[], $3::bigint[]) one (id, at)`,
    [namespace, ['older', 'old'], [Date.now() - 30 * DAY, Date.now() - 13 * DAY]],
  );
  const left = async () =>
    (await database.query<{ id: string }>('select id from notifications where namespace = $1', [namespace])).rows;
  await dropOld(database, namespace, Date.now(), 14 * DAY);
  expect(await left()).toEqual([{ id: 'old' }]);
});

it.concurrent('an Alertmanager is told what fires and what is resolved', async () => {
  const namespace = 'alerts';
  await using web = await hearing();
  const notify: NotifyPlan = {
    connector: connector({ http: { url: web.url } }),
    events: EVENTS,
    repeatEveryMs: 300_000,
    alertmanager: { path: '/api/v2/alerts' },
  };
  await using _ = run(namespace, planOf([policy({ notify: [notify] })]));
  await write(namespace, [{ ...about('PO-1', order([1]), Date.now() - HOUR), source: 'partner/acme' }]);
  await until('fires', () => web.heard.length === 1);
  const labels = {
    alertname: 'CrossdockObjectiveBreached',
    namespace,
    policy: 'response',
    objective: 'Confirmed',
    partner: 'acme',
    severity: 'critical',
  };
  expect(web.heard[0]).toMatchObject({ path: '/api/v2/alerts', body: [{ labels, annotations: { example: 'PO-1' } }] });
  const [alert] = web.heard[0]!.body as { endsAt: string }[];
  expect(Date.parse(alert!.endsAt)).toBeGreaterThan(Date.now());
  await write(namespace, [about('PO-1', response())]);
  await until('resolved', () => web.heard.length === 2);
  const [resolved] = web.heard[1]!.body as { labels: object; endsAt: string }[];
  expect(resolved!.labels).toEqual(labels);
  expect(Date.parse(resolved!.endsAt)).toBeLessThanOrEqual(Date.now());
});

it.concurrent('a mail goes out with its login, once there is a server', async () => {
  const namespace = 'mails';
  const mails: { user: string; to: string[]; text: string }[] = [];
  const server = new SMTPServer({
    authOptional: false,
    allowInsecureAuth: true,
    onAuth: ({ username = '', password }, _, done) =>
      password === 'canary-m4il' ? done(null, { user: username }) : done(new Error('no')),
    onRcptTo: ({ address }, _, done) => done(address.startsWith('gone') ? new Error('no such user') : null),
    onData(stream, { envelope, user }, done) {
      const chunks: Buffer[] = [];
      stream.on('data', (chunk: Buffer) => chunks.push(chunk));
      stream.on('end', () => {
        mails.push({
          user: String(user),
          to: envelope.rcptTo.map(({ address }) => address),
          text: Buffer.concat(chunks).toString(),
        });
        done();
      });
    },
  });
  const port = await new Promise<number>((resolve) => {
    const listening = server.listen(0, '127.0.0.1', () => resolve((listening.address() as AddressInfo).port));
  });
  await using _server = { [Symbol.asyncDispose]: () => new Promise<void>((resolve) => server.close(() => resolve())) };
  const mail = {
    host: '127.0.0.1',
    port,
    tls: 'StartTLS' as const,
    secretRef: { name: 'smtp' },
    from: 'Crossdock <crossdock@example.com>',
  };
  const notify: NotifyPlan = {
    connector: connector({ mail }),
    events: EVENTS,
    mail: { to: ['ops@example.com', 'buyer@example.com'] },
  };
  const secrets = folderSecrets([
    { metadata: { name: 'smtp' }, stringData: { username: 'crossdock', password: 'wrong' } },
  ]);
  await using running = run(namespace, planOf([policy({ notify: [notify] })]), secrets);
  await write(namespace, [{ ...about('PO-1', order([1]), Date.now() - HOUR), source: 'partner/acme' }]);
  // The test server's certificate is its own: without its authority nothing is said, not even the password.
  await until('refused', () => running.notifier.failing.size > 0);
  expect(running.notifier.failing.get('response')).toMatch(/certificate|self.signed/);
  expect(mails).toEqual([]);
  const plain: NotifyPlan = { ...notify, connector: connector({ mail: { ...mail, tls: 'None' } }) };
  running.use(planOf([policy({ notify: [plain] })]));
  await until('login refused', () => /535|Invalid login/.test(running.notifier.failing.get('response') ?? ''));
  secrets.replace([{ metadata: { name: 'smtp' }, stringData: { username: 'crossdock', password: 'canary-m4il' } }]);
  await until('taken', () => mails.length === 1);
  expect(mails[0]).toMatchObject({ user: 'crossdock', to: ['ops@example.com', 'buyer@example.com'] });
  expect(mails[0]!.text).toMatch(/^Subject: \[Crossdock\] Breach: 1 purchase order of acme is late: Confirmed/m);
  expect(mails[0]!.text).toMatch(/PO-1 {2}Confirmed {2}acme {2}due/);
  expect(mails[0]!.text).not.toContain('canary');

  // One address that is refused is told of, and the others get no mail twice.
  const one = { ...plain, mail: { to: ['ops@example.com', 'gone@example.com'] } };
  running.use(planOf([policy({ notify: [one] })]));
  await write(namespace, [about('PO-2', order([1]), Date.now() - HOUR)]);
  await until('who is refused is told', () => running.notifier.failing.get('response')?.includes('gone@') === true);
  await until('nothing is to be sent again', async () => {
    const waiting = await countNotifications(database, namespace);
    return Object.keys(waiting).length === 0;
  });
  expect(mails.slice(1).map(({ to }) => to)).toEqual([['ops@example.com']]);
});
