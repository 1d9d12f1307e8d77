/**
 * What waits for a confirm, by a channel's publish sequence. Not a Map: V8 gives one that is filled and emptied a new table again and again,
 * and each old table points to what it held and to the next. Once one is in the old generation, every message is kept until a full collection.
 */
export class InFlight<T> {
  readonly #slots: (T | undefined)[] = [];
  /** Sequence of the first slot. */
  #first = 1;
  /** Slots at the beginning that are empty. */
  #settled = 0;
  size = 0;

  /** Sequence of what is added next. */
  get next(): number {
    return this.#first + this.#slots.length;
  }
  /** No sequence below is in flight. */
  get lowest(): number {
    return this.#first + this.#settled;
  }

  add(one: T): void {
    this.#slots.push(one);
    this.size += 1;
  }

  get(sequence: number): T | undefined {
    return this.#slots[sequence - this.#first];
  }

  take(sequence: number): T | undefined {
    const one = this.get(sequence);
    if (one === undefined) return undefined;
    const slots = this.#slots;
    slots[sequence - this.#first] = undefined;
    this.size -= 1;
    while (this.#settled < slots.length && slots[this.#settled] === undefined) this.#settled += 1;
    if (this.#settled * 2 >= slots.length) {
      slots.splice(0, this.#settled);
      this.#first += this.#settled;
      this.#settled = 0;
    }
    return one;
  }

  /** In their order. Sequences begin anew. */
  takeAll(): T[] {
    [this.#first, this.#settled, this.size] = [1, 0, 0];
    return this.#slots.splice(0).filter((one) => one !== undefined);
  }
}
