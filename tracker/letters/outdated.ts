/**
 * Recognizes letters that an interrupted replay left in their queue, or of which a copy has been delivered. Such a letter
 * may have another idempotency key than its document's latest delivery, so sending it could take effect twice.
 */
import type pg from 'pg';
import { accountsOfLetter, type Letter } from '../../runtime/pipeline/letters.ts';

const ANSWER_MS = 5_000;

/** Whether the namespace has any account. In a database without one, no letter would appear outdated. */
export async function hasAccounts(database: pg.Pool, namespace: string): Promise<boolean> {
  const text = 'select from accounts where namespace = $1 limit 1';
  const query = { text, values: [namespace], query_timeout: ANSWER_MS };
  return (await database.query(query)).rowCount === 1;
}

/**
 * Whether the account is in a later epoch than the letter, or the letter's shipment has been delivered. Split a file's
 * letter with `partsOf` first.
 */
export async function isOutdated(database: pg.Pool, namespace: string, letter: Letter): Promise<boolean> {
  // The pieces of a large file share the account of the whole file, so replaying one says nothing about the others.
  if (letter.stage === 'intake' && (letter.only?.[0] ?? -1) < 0) return false;
  const { document, destination } = accountsOfLetter(letter)[0]!;
  const query = {
    text: `select from accounts where namespace = $1 and document = $2 and destination = $3
           and (epoch > $4 or ($5 and epoch = $4 and outcome = 'Delivered'))`,
    values: [namespace, document, destination, letter.epoch, letter.stage === 'outbox'],
    query_timeout: ANSWER_MS,
  };
  return (await database.query(query)).rowCount === 1;
}
