/** Describes the outcome of a replay in a sentence. */
import type { ReplayState } from './contract.ts';
import type { ItemCounts, StoredReplay } from './store.ts';

const WORDS: [keyof ItemCounts, string][] = [
  ['Selected', 'would be sent'],
  ['Delivered', 'delivered'],
  ['InFlight', 'still in flight'],
  ['DeadLettered', 'failed again'],
  ['Parked', 'parked'],
  ['Rejected', 'rejected'],
  ['Duplicate', 'were duplicates'],
  ['Superseded', 'superseded by later ones'],
  ['Skipped', 'had nothing left to do'],
  ['Refused', 'could not be sent'],
  ['Waiting', 'not sent'],
];
export function messageOf(
  { selected, mode }: Pick<StoredReplay, 'selected' | 'mode'>,
  state: ReplayState,
  counts: ItemCounts,
) {
  if (selected === 0 && state !== 'Cancelled') return 'nothing is selected: no document matches';
  const parts = WORDS.flatMap(([outcome, words]) => (counts[outcome] ? [`${counts[outcome]} ${words}`] : []));
  const of = `${selected} ${selected === 1 ? 'document' : 'documents'}`;
  if (mode === 'DryRun') return `dry run of ${of}: ${parts.join(', ')}`;
  return state === 'Cancelled'
    ? `cancelled; ${of}: ${parts.join(', ') || 'none was sent'}`
    : `${of}: ${parts.join(', ')}`;
}
