import { describe, expect, it } from 'vitest';
import type { JournalEntry, Outcome } from '../../runtime/journal/entry.ts';
import { entryId } from '../../runtime/journal/outranks.ts';
import { fold } from '../fold.ts';
import { writeOffEntry } from './write-off.ts';

const about = { document: 'd', type: 'order.v1', origin: 'partner', source: 'acme' } as const;
const entry = (destination: string, outcome: Outcome, more: Partial<JournalEntry> = {}): JournalEntry => {
  const { epoch = 0, attempt = 1 } = more;
  const id = entryId('d', destination, epoch, outcome, attempt);
  return { id, at: 10, outcome, ...about, destination, epoch, attempt, ...more };
};
const accountOf = (entries: JournalEntry[], destination: string) => fold(entries).accounts.get(`d ${destination}`)!;
const writtenOff = (entries: JournalEntry[], destination: string) =>
  writeOffEntry({ ...accountOf(entries, destination), ...about }, { by: 'kim', reason: 'gone' }, 99);

const routed = entry('a', 'Routed', { destinations: ['x', 'y'] });
const ends = (['Delivered', 'DeadLettered', 'Parked'] as const).map((outcome) => entry('a/x', outcome));

describe.each([
  {
    what: 'a destination that a second routing left out',
    at: 'a/x',
    before: [routed, { ...routed, at: 20, destinations: ['y'] }],
    later: [entry('a/x', 'Retrying'), ...ends],
  },
  {
    what: 'a subscriber that a second acceptance left out',
    at: 'a',
    before: [entry('', 'Accepted', { subscribers: ['a'] }), entry('', 'Accepted', { at: 20, subscribers: ['b'] })],
    later: [routed, entry('a', 'Duplicate'), entry('a', 'DeadLettered')],
  },
  {
    what: 'a retry that never came',
    at: 'a/x',
    before: [routed, entry('a/x', 'Retrying'), entry('a/x', 'Retrying', { attempt: 2 })],
    later: [entry('a/x', 'Retrying', { attempt: 3 }), ...ends],
  },
  {
    what: 'a replay whose message was lost',
    at: 'a/x',
    before: [routed, entry('a/x', 'DeadLettered'), entry('a/x', 'Replayed', { epoch: 1 })],
    later: [entry('a/x', 'Retrying', { epoch: 1 }), entry('a/x', 'DeadLettered', { epoch: 1 })],
  },
])('$what', ({ at, before, later }) => {
  const all = [...before, writtenOff(before, at)];

  it('is in flight until it is written off, in any order and with repeats', () => {
    expect(accountOf(before, at).state).toBe('InFlight');
    for (const order of [all, all.toReversed(), [...all, ...before]])
      expect(accountOf(order, at)).toMatchObject({ state: 'DeadLettered', outcome: 'Discarded' });
  });

  it.each(later)('takes the outcome $outcome in place of the write-off', (next) => {
    for (const order of [
      [...all, next],
      [next, ...all],
    ])
      expect(accountOf(order, at).entry).toBe(next.id);
  });
});

it('accounts that one entry opened are written off by different entries', () => {
  expect(writtenOff([routed], 'a/x').id).not.toBe(writtenOff([routed], 'a/y').id);
});
