/**
 * Named points in the pipeline at which a process might die. In production, passing one does nothing. The tests of the
 * guarantees kill the process there and compare what external systems saw with the accounts.
 */
export type Point =
  /** The broker has the bytes; the file is not yet archived, or the queue message not yet acked. */
  | 'source.confirmed'
  /** HTTP: the document is confirmed and journaled; the sender has no response yet. */
  | 'intake.accepted'
  /** The intake has finished, normally by publishing the documents; the raw message is not acked. */
  | 'intake.done'
  /** A document was taken from the inbox; nothing has been produced yet. */
  | 'inbox.taken'
  /** The document's shipments are confirmed or handed to their outbox; its journal entry is not. */
  | 'inbox.shipped'
  /** The inbox has finished, normally by routing and journaling; its message is not acked. */
  | 'inbox.routed'
  /** An ordered shipment bypasses its lane; nothing was sent. */
  | 'outbox.handed'
  /** A shipment was taken from the outbox; nothing was sent. */
  | 'outbox.taken'
  /** The receiver has applied the delivery; nothing has been recorded. */
  | 'outbox.sent'
  /** The outbox has finished, normally by journaling an attempt; its message is not acked. */
  | 'outbox.concluded'
  /** A parked document was replayed; its letter is not yet removed. */
  | 'parked.released';

export type PassPoint = (point: Point) => void;
export const PASS: PassPoint = () => {};

/** Kills the process with SIGKILL at the n-th pass of a point. `spec` is `<point>:<n>`. */
export function killAt(spec: string): PassPoint {
  const [name, n] = spec.split(':');
  let left = Number(n ?? 1);
  return (point) => {
    if (point === name && --left === 0) process.kill(process.pid, 'SIGKILL');
  };
}
