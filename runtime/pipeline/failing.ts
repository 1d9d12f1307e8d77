/**
 * What cannot be delivered now, or waits for PostgreSQL, by root: told for as long as it lasts, so that a status can say why documents
 * wait. One document's own faults are none of it. Changes are told seldom: a system that answers every second request is failing.
 */
export interface FailingOptions {
  /** Called when what fails changes. */
  onChange(): void;
}

/** What a root does. That one works says nothing of the other: documents are published to an Integration while its system is away. */
export type Doing = 'Deliver' | 'Publish';

interface Circumstances {
  /** Default: Deliver. */
  doing?: Doing;
  /** Until what failed is tried again, where that is known. */
  againMs?: number | undefined;
}

/** Times are on a clock that nobody sets. */
interface Trouble {
  root: string;
  doing: Doing;
  message: string;
  /** When that very message came last. */
  saidAt: number;
  failedAt: number;
  workedAt: number;
  /** When the last of what failed is tried again, as far as that is known. */
  againAt: number;
}

/** After a success, without a failure for so long, it works again. */
const SETTLED_MS = 15_000;
/** A cause that did not come for so long gives place to another: of two that take turns, one is told. */
const STANDS_MS = 30_000;
/** Nothing was tried for longer than the longest usual pause between attempts: nothing is known any more. */
const FORGOTTEN_MS = 20 * 60_000;
const LOOK_MS = 5_000;

export class Failing {
  readonly #options: FailingOptions;
  /** By what is done, and root. */
  readonly #troubles = new Map<string, Trouble>();
  #timer: NodeJS.Timeout | undefined;

  constructor(options: FailingOptions) {
    this.#options = options;
  }

  /** Nothing fails, which is the rule. */
  get isEmpty(): boolean {
    return this.#troubles.size === 0;
  }

  /** Why, by root. */
  get messages(): ReadonlyMap<string, string> {
    return new Map([...this.#troubles.values()].map(({ root, message }) => [root, message]));
  }

  failed(root: string, message: string, { doing = 'Deliver', againMs = 0 }: Circumstances = {}): void {
    const key = `${doing} ${root}`;
    const now = performance.now();
    const known = this.#troubles.get(key);
    const isNews = !known || (known.message !== message && now - known.saidAt > STANDS_MS);
    this.#troubles.set(key, {
      root,
      doing,
      message: isNews ? message : known.message,
      saidAt: isNews || known.message === message ? now : known.saidAt,
      failedAt: now,
      workedAt: known?.workedAt ?? 0,
      againAt: Math.max(known?.againAt ?? 0, now + againMs),
    });
    this.#timer ??= setInterval(() => this.#look(), LOOK_MS).unref();
    if (isNews) this.#options.onChange();
  }

  /** Without `doing`: all of it, as when a document has gone through. */
  worked(root: string, doing?: Doing): void {
    for (const trouble of this.#troubles.values())
      if (trouble.root === root && (doing === undefined || trouble.doing === doing))
        trouble.workedAt = performance.now();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #look(): void {
    const now = performance.now();
    const before = this.#troubles.size;
    for (const [key, { failedAt, workedAt, againAt }] of this.#troubles)
      if ((workedAt > failedAt && now - failedAt > SETTLED_MS) || now - againAt > FORGOTTEN_MS)
        this.#troubles.delete(key);
    if (this.#troubles.size === 0) {
      clearInterval(this.#timer);
      this.#timer = undefined;
    }
    if (this.#troubles.size !== before) this.#options.onChange();
  }
}
