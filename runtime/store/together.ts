export interface Together<Question, Answer> {
  /**
   * `patienceMs`: it is not asked before so long after the last batch began, so that those of a steady trickle go
   * together, too. One that comes alone after a pause does not wait.
   */
  ask(question: Question, patienceMs?: number): Promise<Answer>;
  /** For what waits. */
  reject(error: Error): void;
}

export interface TogetherOptions {
  /** Questions at a time. Default 500. */
  most?: number;
  /** Batches at a time: while fewer are under way, nobody waits for others. Default 1. */
  atOnce?: number;
}

/** So many wait for no more, however patient they are: a backlog is not slowed. */
const ENOUGH = 32;

/** Asks for all at once that is wanted while the last answer is awaited: a statement, and its commit, for many. */
export function together<Question, Answer>(
  askAll: (questions: Question[]) => Promise<Answer[]>,
  { most = 500, atOnce = 1 }: TogetherOptions = {},
): Together<Question, Answer> {
  const waiting: ({ question: Question; patienceMs: number } & PromiseWithResolvers<Answer>)[] = [];
  let running = 0;
  let began = Number.NEGATIVE_INFINITY;
  let timer: NodeJS.Timeout | undefined;
  const next = () => {
    clearTimeout(timer);
    if (running >= atOnce || waiting.length === 0) return;
    const patience = waiting.length >= ENOUGH ? 0 : Math.min(...waiting.map(({ patienceMs }) => patienceMs));
    const rest = began + patience - performance.now();
    if (rest > 0) timer = setTimeout(flush, rest);
    else void flush();
  };
  const flush = async () => {
    running += 1;
    began = performance.now();
    const batch = waiting.splice(0, most);
    try {
      const answers = await askAll(batch.map(({ question }) => question));
      for (const [i, { resolve }] of batch.entries()) resolve(answers[i]!);
    } catch (error) {
      for (const { reject } of batch) reject(error);
    }
    running -= 1;
    next();
  };
  return {
    ask(question, patienceMs = 0) {
      const answer = Promise.withResolvers<Answer>();
      waiting.push({ question, patienceMs, ...answer });
      if (running < atOnce) queueMicrotask(next);
      return answer.promise;
    },
    reject(error) {
      clearTimeout(timer);
      for (const { reject } of waiting.splice(0)) reject(error);
    },
  };
}
