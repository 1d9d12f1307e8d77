/** Logging in by a real OpenID provider. */
import Provider from 'oidc-provider';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { freePort } from '../../standalone/process.ts';
import type { OidcOptions } from '../../tracker/api/auth/oidc.ts';
import type * as api from '../../tracker/api/contract.ts';
import { browser, type Stand, startStand } from './api-support.ts';

/** Who the provider says one is, by the login that one types. */
const PEOPLE: Record<string, object> = {
  ivan: { groups: ['xd-operators', 'xd-payloads'], name: 'Ivan' },
  paul: { groups: ['suppliers'], partner: 'acme' },
  lost: { groups: ['something-else'] },
  both: { groups: ['suppliers', 'xd-viewers'], partner: 'acme' },
};
let provider: { issuer: string; stop(): Promise<void> };
let oidc: OidcOptions;
let at: Stand;
beforeAll(async () => {
  const port = await freePort();
  const own = await freePort();
  const redirect = `http://127.0.0.1:${own}/api/v1/auth/callback`;
  provider = await startProvider(port, redirect, PEOPLE);
  oidc = {
    issuer: provider.issuer,
    clientId: 'crossdock',
    clientSecret: 'a-secret-of-the-test-client-0123456789',
    rolesClaim: 'groups',
    roles: { Operator: ['xd-operators'], Viewer: ['xd-viewers'], Partner: ['suppliers'] },
    payloads: ['xd-payloads'],
    partnerClaim: 'partner',
    allowInsecure: true,
  };
  at = await startStand({
    publicUrl: `http://127.0.0.1:${own}`,
    login: { oidc },
    port: own,
  });
});
afterAll(async () => {
  await at[Symbol.asyncDispose]();
  await provider.stop();
});

it('the code flow with PKCE gives a session with the roles of the claims', async () => {
  const { status, cookie, location } = await enter(at.url, 'ivan', '/exceptions?x=1');
  expect({ status, location }).toEqual({ status: 302, location: '/exceptions?x=1' });
  const ivan = browser(at.url, {} as api.Me, cookie!);
  expect(await ivan.get<api.Me>('/me')).toMatchObject({
    user: 'ivan',
    displayName: 'Ivan',
    roles: ['Operator'],
    mayReadPayloads: true,
    session: 'OIDC',
  });
  const paul = browser(at.url, {} as api.Me, (await enter(at.url, 'paul')).cookie!);
  expect(await paul.get<api.Me>('/me')).toMatchObject({
    roles: ['Partner'],
    partner: 'acme',
    mayReadPayloads: false,
  });
  expect((await paul.get<api.TransactionList>('/transactions')).items.map(({ key }) => key)).toEqual(['PO-1']);
});
it('a session holds at any tracker with the same settings, and ends with those that gave it its rights', async () => {
  const { cookie } = await enter(at.url, 'ivan');
  const statusBy = async (settings: OidcOptions) => {
    await using other = await startStand({ database: at.database, login: { oidc: settings } });
    return (await fetch(`${other.url}/api/v1/me`, { headers: { cookie: cookie! } })).status;
  };
  expect(await statusBy({ ...oidc, clientSecret: 'rotated' })).toBe(200);
  expect(await statusBy({ ...oidc, roles: { Viewer: ['xd-viewers'] } })).toBe(401);
});
it('no role, or two that exclude each other: refused', async () => {
  for (const person of ['lost', 'both'])
    expect(await enter(at.url, person), person).toMatchObject({ status: 403, cookie: undefined });
});
it('a login that was not begun here, or leads away, is refused', async () => {
  expect((await fetch(`${at.url}/api/v1/auth/callback?code=x&state=y`)).status).toBe(401);
  for (const away of ['//evil.example.com', '/\\evil.example.com', '/\t/evil.example.com', 'https://evil.example.com'])
    expect((await enter(at.url, 'ivan', away)).location).toBe('/');
  expect((await enter(at.url, 'ivan', '/.//evil.example.com')).location).toBe('/evil.example.com');
  expect((await enter(at.url, 'ivan', '/orders?q=PO-1')).location).toBe('/orders?q=PO-1');
  expect((await fetch(`${at.url}/api/v1/me`, { headers: { authorization: 'Bearer x.y.z' } })).status).toBe(401);
});

async function startProvider(port: number, redirect: string, people: Record<string, object>) {
  const issuer = `http://127.0.0.1:${port}`;
  const provider = new Provider(issuer, {
    clients: [
      {
        client_id: 'crossdock',
        client_secret: 'a-secret-of-the-test-client-0123456789',
        redirect_uris: [redirect],
        grant_types: ['authorization_code'],
        response_types: ['code'],
      },
    ],
    pkce: { required: () => true },
    claims: { openid: ['sub'], profile: ['name', 'groups', 'partner'], email: ['email'] },
    conformIdTokenClaims: false,
    findAccount: (_ctx: unknown, id: string) => ({ accountId: id, claims: async () => ({ sub: id, ...people[id] }) }),
    cookies: { keys: ['a-key-of-the-test'] },
    features: { devInteractions: { enabled: true } },
  } as never);
  const server = provider.listen(port, '127.0.0.1');
  await new Promise((resolve) => server.once('listening', resolve));
  return {
    issuer,
    stop: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

/** What a person does in a browser: follows redirects, types the name, consents, comes back. */
async function enter(
  url: string,
  person: string,
  returnTo = '/',
): Promise<{ status: number; cookie: string | undefined; location: string | null }> {
  const jar = new Map<string, string>();
  const go = async (to: string, body?: URLSearchParams) => {
    const { host } = new URL(to);
    const cookie = [...jar]
      .flatMap(([name, value]) => (name.startsWith(`${host} `) ? [`${name.split(' ')[1]}=${value}`] : []))
      .join('; ');
    const answer = await fetch(to, {
      method: body ? 'POST' : 'GET',
      redirect: 'manual',
      headers: { cookie },
      ...(body && { body }),
    });
    for (const one of answer.headers.getSetCookie()) {
      const [pair = ''] = one.split(';');
      const at = pair.indexOf('=');
      jar.set(`${host} ${pair.slice(0, at)}`, pair.slice(at + 1));
    }
    return answer;
  };
  let to = `${url}/api/v1/auth/login?return=${encodeURIComponent(returnTo)}`;
  for (let step = 0; step < 20; step++) {
    let answer = await go(to);
    if (answer.status === 200) {
      const page = await answer.text();
      const action = /<form[^>]* action="([^"]+)"/.exec(page)?.[1];
      const prompt = /name="prompt" value="(\w+)"/.exec(page)?.[1] ?? 'login';
      answer = await go(
        new URL(action!, to).href,
        new URLSearchParams({ prompt, ...(prompt === 'login' && { login: person, password: 'any' }) }),
      );
    }
    const location = answer.headers.get('location');
    const session = jar.get(`${new URL(url).host} crossdock-session`);
    if (new URL(to).pathname.endsWith('/auth/callback'))
      return { status: answer.status, cookie: session && `crossdock-session=${session}`, location };
    if (location === null) throw new Error(`stuck at ${to}: ${answer.status} ${await answer.text()}`);
    to = new URL(location, to).href;
  }
  throw new Error('too many steps');
}
