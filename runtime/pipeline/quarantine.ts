/**
 * A message that crashes its process, usually by exhausting memory, is redelivered to the next one and would crash all
 * of a pool's runtimes over and over. PostgreSQL therefore records each start of a repeatedly redelivered message. If
 * its last start never ended, it is a suspect, and suspects are started one at a time. A crash counts as a strike
 * against the suspect whose turn it is. A message that never gets through is eventually not started again.
 */
import type { Delivery } from '../broker/broker.ts';
import { within } from '../broker/common.ts';
import { sha256Hex } from '../canonical.ts';
import { DocumentError } from '../errors.ts';
import type { Attempts } from '../store/attempts.ts';

/** Fewer redeliveries than this are normal: after a lost connection, or after another message crashed the process. */
const OFTEN = 2;
/** Maximum crashes in a row while a suspect is the one that was started last. */
const MOST_STRIKES = 2;
/** Maximum starts of a message that never gets through, however late it crashes the process. */
const MOST_BEGUN = 8;
/**
 * On its second start, a suspect that has not crashed the process by then is probably waiting on something else, so the
 * next one starts.
 */
const HARMLESS_MS = 250;
/**
 * On later starts, a suspect runs without other suspects, so that a late crash is not blamed on a neighbor. This is the
 * longest that one which hangs keeps the others waiting.
 */
const ALONE_MS = 60_000;
/** If PostgreSQL does not respond within this time, the message is processed without knowing its history. */
const ANSWER_MS = 2_000;

const UNRECORDED = { begin: async () => 1, end: async () => {} };

type Returned = Pick<Delivery, 'queue' | 'messageId' | 'body' | 'deliveryCount'>;

export class Quarantine {
  readonly #attempts: Attempts;
  #last: Promise<void> = Promise.resolve();
  /** Resolves when each suspect started so far has ended or has run for ALONE_MS. */
  #quiet: Promise<void> = Promise.resolve();

  constructor(attempts: Attempts) {
    this.#attempts = attempts;
  }

  /**
   * Runs `work`, or rejects with a DocumentError if the message has crashed the process every time. If a message is
   * processed in several steps, each needs its own `step`, or one that gets through would erase the count of another.
   */
  take<T>(delivery: Returned, work: () => T | Promise<T>, step = ''): T | Promise<T> {
    return delivery.deliveryCount < OFTEN ? work() : this.#takeRecorded(delivery, work, step);
  }

  /** Most of these only lost their connection twice. One at a time, a full prefetch of them would take minutes. */
  async #takeRecorded<T>(delivery: Returned, work: () => T | Promise<T>, step: string): Promise<T> {
    const message = `${delivery.queue} ${delivery.messageId ?? sha256Hex(delivery.body)} ${step}`.trimEnd();
    const isFirst = await answerOf(this.#attempts.beginFirst(message));
    // Suspects take turns, so each further query that gets no answer would delay all of them.
    const attempts = isFirst === undefined ? UNRECORDED : this.#attempts;
    try {
      return await (isFirst ? work() : this.#takeSuspect(attempts, message, work));
    } finally {
      await answerOf(this.#attempts.end(message));
    }
  }

  async #takeSuspect<T>(
    attempts: Pick<Attempts, 'begin' | 'end'>,
    message: string,
    work: () => T | Promise<T>,
  ): Promise<T> {
    const { promise: over, resolve: leave } = Promise.withResolvers<void>();
    const before = this.#last;
    this.#last = over;
    await before;
    try {
      const begun = (await answerOf(attempts.begin(message))) ?? 0;
      const alone = begun > 2;
      if (alone) await this.#quiet;
      // This record lasts only for the turn, so it counts the crashes during the turn.
      const turn = `${message} turn`;
      const strikes = ((await answerOf(attempts.begin(turn))) ?? 1) - 1;
      const done = (async () => {
        if (strikes >= MOST_STRIKES || begun > MOST_BEGUN) throw endsRuntimes(begun - 1);
        return work();
      })();
      const running = within(done, ALONE_MS);
      this.#quiet = this.#quiet.then(() => running);
      await (alone ? running : within(done, HARMLESS_MS));
      await answerOf(attempts.end(turn));
      return done;
    } finally {
      leave();
    }
  }
}

/** Undefined if PostgreSQL fails or does not respond in time. */
async function answerOf<T>(query: Promise<T>): Promise<T | undefined> {
  let answer: T | undefined;
  await within(
    query.then((value) => {
      answer = value;
    }),
    ANSWER_MS,
  );
  return answer;
}

const endsRuntimes = (times: number) =>
  new DocumentError({
    class: 'DeliveryFailed',
    code: 'runtime.ended',
    message:
      `The runtime stopped all ${times} times that it tried to process this message, so it will not be tried again. ` +
      'The usual cause is that it needs more memory than the pod has: raise the memory limit of the pool, then replay it',
  });
