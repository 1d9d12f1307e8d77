import { expect, it, onTestFinished, vi } from 'vitest';
import { together } from './together.ts';

it('asks at once while there is room, and then for all that waited', async () => {
  const batches: { questions: number[]; answer(): void }[] = [];
  const { ask } = together(
    (questions: number[]) =>
      new Promise<number[]>((resolve) => batches.push({ questions, answer: () => resolve(questions.map((n) => -n)) })),
    { atOnce: 2, most: 3 },
  );
  const answers: Promise<number>[] = [];
  for (let n = 1; n <= 6; n++) {
    answers.push(ask(n));
    await Promise.resolve();
  }
  expect(batches.map(({ questions }) => questions)).toEqual([[1], [2]]);
  batches[1]!.answer();
  expect(await answers[1]).toBe(-2);
  batches[0]!.answer();
  expect(await answers[0]).toBe(-1);
  expect(batches.map(({ questions }) => questions)).toEqual([[1], [2], [3, 4, 5], [6]]);
  for (const { answer } of batches) answer();
  expect(await Promise.all(answers)).toEqual([-1, -2, -3, -4, -5, -6]);
});

it('lets a patient trickle gather; not one that comes alone, one that is waited for, or a backlog', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const batches: string[] = [];
  const { ask } = together(async (questions: string[]) => {
    batches.push(`${questions.join('')} at ${performance.now()}`);
    return questions;
  });
  for (const question of 'abcde') {
    void ask(question, 35);
    await vi.advanceTimersByTimeAsync(10);
  }
  await ask('!');
  await Promise.all(Array.from({ length: 40 }, () => ask('x', 35)));
  expect(batches).toEqual(['a at 0', 'bcd at 35', 'e! at 50', `${'x'.repeat(40)} at 50`]);
});
