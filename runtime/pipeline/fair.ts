/**
 * Decides whose work starts next, so that one integration's many or expensive documents cannot hold up another's. It
 * runs deficit round robin over this thread's time, as fq_codel does for packets. A flow that was idle goes ahead of
 * flows with a backlog. A document runs, and is charged for the time, until it has to wait; only then does the next one
 * start. After each time slice, the event loop handles sockets and timers.
 */

/**
 * Time between yields to the event loop, which writes the output and reads the confirms. With long slices, runtime and
 * broker take turns instead of working at the same time. A document that takes longer is not interrupted.
 */
const SLICE_MS = 2;
/** Cheap documents are started in batches, because reading the clock and draining microtasks has a cost too. */
const TOGETHER_MS = 1;
const MOST_TOGETHER = 16;
/** The time that each flow may use per round. It covers several documents, to keep the number of rounds low. */
const QUANTUM_MS = 1;
/**
 * Maximum documents in flight across all flows, if several are active. They share one broker, so one flow's pending
 * publishes delay the others. A flow that is alone is limited only by its prefetch.
 */
const WINDOW = 128;
/** A flow's minimum share of the window, however many flows there are. */
const LEAST = 8;
/** A flow that has started nothing for this long counts as inactive. */
const ACTIVE_MS = 1_000;
const LOOK_MS = 100;
/** Uninterrupted work that takes longer than this noticeably delays other flows. */
const LONG_MS = 4;

/** A FIFO queue that avoids moving its elements on each shift. */
class Line {
  #begin: (() => void)[] = [];
  #at = 0;

  get length(): number {
    return this.#begin.length - this.#at;
  }
  push(begin: () => void): void {
    this.#begin.push(begin);
  }
  shift(): (() => void) | undefined {
    const begin = this.#begin[this.#at++];
    // A line with a backlog never runs empty, and must not hold on to the documents that it has started.
    if (this.#at * 2 >= this.#begin.length) {
      this.#begin = this.#begin.slice(this.#at);
      this.#at = 0;
    }
    return begin;
  }
}

class Flow {
  /** Continuations of documents in progress. They go before new documents, which would only wait at a later step. */
  readonly further = new Line();
  readonly fresh = new Line();
  /** Whether the flow is in a scheduling list. */
  listed = false;
  /** Milliseconds left in this round. A negative value is borrowed from future rounds. */
  credit = QUANTUM_MS;
  /** Number of documents started by `run` and not yet finished. */
  underWay = 0;
  /** How many of those are stalled, for example on a hanging system. They do not count against the flow's share. */
  aside = 0;
  /** Whether any document started or finished since the last check. */
  moves = false;
  lastAt = 0;
  /** When a document from `run` was last started. */
  ranAt = 0;
  /** Moving average of the ms per document. */
  cost = TOGETHER_MS;
  /** While other flows are active, this flow starts nothing before this time. */
  restUntil = 0;
}

export class Fair {
  readonly #now: () => number;
  readonly #flows = new Map<string, Flow>();
  /** Flows that were idle until now, in FIFO order. */
  readonly #new: Flow[] = [];
  readonly #round: Flow[] = [];
  #running = false;
  /**
   * When the slice of this turn of the event loop ends. Running out of work does not end it: Node.js reads a socket up
   * to 32 times in one turn, and a new slice for each read would keep confirms and other sockets waiting for all of them.
   */
  #sliceEnd: number | undefined;
  /** The flow whose work was started last, and when. */
  #last: Flow | undefined;
  #since = 0;
  #begun = 0;
  readonly #resting: Flow[] = [];
  #waking: NodeJS.Timeout | undefined;
  /** How many documents each flow may have in flight: its share of the window. */
  #share = Number.POSITIVE_INFINITY;
  #sharedAt = 0;
  /** Whether some flow has used up its share and has more documents waiting. */
  #full = false;

  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  /**
   * Calls `begin` on the flow's turn, ahead of its new documents, and charges the flow for whatever runs as a direct
   * result. `begin` must not throw.
   */
  soon(name: string, begin: () => void): void {
    const flow = this.#flow(name);
    flow.further.push(begin);
    this.#list(flow);
  }

  /** Whether a flow's documents are waiting for its earlier ones to finish. */
  get isFull(): boolean {
    return this.#full;
  }

  /** Promise version of `soon`. */
  turn(name: string): Promise<void> {
    return new Promise((resolve) => this.soon(name, resolve));
  }

  /**
   * Runs all of a document's work, which should be short, on the flow's turn. While other flows are active, a flow has
   * at most its share in flight.
   */
  run(name: string, work: () => Promise<void>): Promise<void> {
    const flow = this.#flow(name);
    return new Promise((resolve, reject) => {
      const over = () => {
        flow.underWay -= 1;
        flow.moves = true;
        if (flow.aside > 0) flow.aside -= 1;
        if (!flow.listed) this.#list(flow);
      };
      flow.fresh.push(() => {
        work().then(
          () => {
            over();
            resolve();
          },
          (error) => {
            over();
            reject(error);
          },
        );
      });
      if (!flow.listed || !this.#running) this.#list(flow);
    });
  }

  #flow(name: string): Flow {
    let flow = this.#flows.get(name);
    if (!flow) {
      flow = new Flow();
      this.#flows.set(name, flow);
    }
    return flow;
  }

  /** The queue from which the flow may start work now, if any. */
  #line(flow: Flow): Line | undefined {
    if (flow.further.length > 0) return flow.further;
    if (flow.fresh.length === 0) return undefined;
    if (flow.underWay - flow.aside < this.#share) return flow.fresh;
    this.#full = true;
    return undefined;
  }

  #list(flow: Flow): void {
    if (!flow.listed && this.#line(flow)) {
      flow.listed = true;
      this.#new.push(flow);
    }
    if (flow.listed || this.#full) this.#start();
  }

  #start(): void {
    if (this.#running) return;
    this.#running = true;
    process.nextTick(this.#slice);
  }

  readonly #slice = (): void => {
    const now = this.#now();
    if (this.#sliceEnd === undefined) {
      this.#sliceEnd = now + SLICE_MS;
      setImmediate(this.#turned);
    }
    if (now - this.#sharedAt > LOOK_MS) this.#divide(now);
    if (this.#resting.length > 0)
      for (const flow of this.#resting.splice(0)) (flow.restUntil > now ? this.#resting : this.#round).push(flow);
    this.#next();
  };

  readonly #turned = (): void => {
    this.#sliceEnd = undefined;
  };

  /** Divides the window among the recently active flows. */
  #divide(now: number): void {
    this.#sharedAt = now;
    this.#full = false;
    let active = 0;
    for (const [name, flow] of this.#flows) {
      if (!flow.moves && flow.fresh.length > 0) flow.aside = flow.underWay;
      flow.moves = false;
      if (now - flow.ranAt < ACTIVE_MS) active += 1;
      else if (now - flow.lastAt >= ACTIVE_MS && !flow.listed && flow.underWay === 0 && !this.#line(flow))
        this.#flows.delete(name);
    }
    this.#share = active < 2 ? Number.POSITIVE_INFINITY : Math.max(LEAST, Math.floor(WINDOW / active));
    for (const flow of this.#flows.values()) this.#list(flow);
  }

  readonly #next = (): void => {
    const now = this.#now();
    const last = this.#last;
    if (last) {
      const took = now - this.#since;
      last.credit -= took;
      last.cost += (took / this.#begun - last.cost) / 4;
      // Long work blocks the event loop for everyone, so the flow then rests for the same length of time.
      if (took > LONG_MS && this.#share !== Number.POSITIVE_INFINITY) last.restUntil = now + took;
      this.#last = undefined;
    }
    const flow = this.#choose(now);
    if (!flow) {
      this.#running = false;
      this.#wake(now);
    } else if (now >= this.#sliceEnd!) {
      setImmediate(this.#slice);
    } else {
      flow.lastAt = now;
      this.#last = flow;
      this.#since = now;
      this.#begun = 0;
      const most = Math.min(MOST_TOGETHER, Math.floor(TOGETHER_MS / flow.cost));
      const line = this.#line(flow)!;
      do {
        if (line === flow.fresh) {
          flow.underWay += 1;
          flow.moves = true;
          flow.ranAt = now;
        }
        line.shift()!();
      } while (++this.#begun < most && this.#line(flow) === line);
      // Continue after all the microtasks that this work has queued.
      queueMicrotask(this.#afterwards);
    }
  };

  readonly #afterwards = (): void => {
    process.nextTick(this.#next);
  };

  /**
   * Sets a timer for when the first resting flow may continue, or when a flow that has used up its share is checked
   * again.
   */
  #wake(now: number): void {
    clearTimeout(this.#waking);
    const times = this.#resting.map(({ restUntil }) => restUntil);
    if (this.#full) times.push(this.#sharedAt + LOOK_MS + 1);
    if (times.length > 0) this.#waking = setTimeout(() => this.#start(), Math.max(1, Math.min(...times) - now));
  }

  #choose(now: number): Flow | undefined {
    for (;;) {
      const list = this.#new.length > 0 ? this.#new : this.#round;
      const [flow] = list;
      if (!flow) return undefined;
      const waits = this.#line(flow) !== undefined;
      if (flow.credit > 0 && waits && flow.restUntil <= now) return flow;
      list.shift();
      if (waits && flow.restUntil > now) {
        this.#resting.push(flow);
        continue;
      }
      // An emptied flow stays for one more round, so that it does not count as new for every document.
      if (waits || (list === this.#new && this.#round.length > 0)) {
        if (flow.credit <= 0) flow.credit += QUANTUM_MS;
        this.#round.push(flow);
      } else flow.listed = false;
    }
  }
}
