/**
 * Counts what a message's ack still waits for: its stage, the next stage if the output was handed to it, and the confirms
 * of its journal entries and payloads. The stage can then return at once. Hundreds of documents wait at a time, and a
 * count takes far less memory than their suspended functions would (decision 39).
 */

/** A message whose ack may be delayed. Ordered messages have no `pendingAck`, because their stages must see the confirms. */
export interface Ackable {
  pendingAck?: PendingAck | undefined;
}

/** One batch of a stream confirms the entries of many messages, so they share one reaction to its promise. */
const waitingFor = new WeakMap<Promise<void>, PendingAck[]>();

export abstract class PendingAck {
  #open = 0;
  #failure: { error: unknown } | undefined;

  /** Adds one thing to wait for. It must be followed by exactly one `confirm` or `fail`. */
  expect(): void {
    this.#open += 1;
  }
  confirm(): void {
    if (--this.#open === 0) this.ended(this.#failure);
  }
  fail(error: unknown): void {
    this.#failure ??= { error };
    this.confirm();
  }

  /** Puts the message back in its queue instead of acking it. */
  abstract requeue(): void;
  /** Called once nothing is left to wait for, with the first failure if there was one. Must not throw. */
  protected abstract ended(failure: { error: unknown } | undefined): void;
}

/**
 * Makes the ack of `message` wait for a write to the journal or the archive. If it has no `pendingAck`, this returns
 * `written`, and the caller must wait for that.
 */
export function beforeAck(message: Ackable | undefined, written: Promise<void> | undefined): Promise<void> | undefined {
  const ack = message?.pendingAck;
  if (!ack || !written) return written;
  ack.expect();
  const known = waitingFor.get(written);
  if (known) known.push(ack);
  else watch(written, [ack]);
  return undefined;
}

function watch(written: Promise<void>, acks: PendingAck[]): void {
  waitingFor.set(written, acks);
  const taken = () => {
    waitingFor.delete(written);
    return acks.splice(0);
  };
  written.then(
    () => {
      for (const ack of taken()) ack.confirm();
    },
    (error) => {
      for (const ack of taken()) ack.fail(error);
    },
  );
}
