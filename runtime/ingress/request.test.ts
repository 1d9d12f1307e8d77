import type { IncomingMessage } from 'node:http';
import { expect, it } from 'vitest';
import { addressOf } from './request.ts';

const from = (remoteAddress: string, forwardedFor?: string) =>
  addressOf({ headers: { 'x-forwarded-for': forwardedFor }, socket: { remoteAddress } } as unknown as IncomingMessage);

it.each(['203.0.113.7', '::ffff:203.0.113.7', '2001:db8::7', ''])('the peer "%s" cannot choose its address', (peer) => {
  expect(from(peer, '192.0.2.1')).toBe(peer);
});

it.each(['10.244.0.5', '::ffff:10.244.0.5', '100.64.1.1', '::1', 'fd00::5'])(
  'a proxy at %s names its client',
  (peer) => {
    expect(from(peer, '192.0.2.1, 198.51.100.2')).toBe('198.51.100.2');
    expect(from(peer)).toBe(peer);
  },
);
