import fc from 'fast-check';
import { AggregatorRegistry, Counter, Histogram, Registry } from 'prom-client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FastCounter, FastHistogram } from './series.ts';

const buckets = [0.01, 0.25, 1];
const described = (name: string, registry: Registry) =>
  ({ name, help: 'Some.', labelNames: ['stage', 'status'], registers: [registry] }) as const;
const lines = (text: string) => text.split('\n').sort();

it('is exposed, alone and summed with others, as prom-client exposes the same', async () => {
  const labels = fc.record({ stage: fc.constantFrom('', 'inbox', 'a "b"\n'), status: fc.constantFrom(202, 503) });
  const seconds = fc.oneof(fc.constantFrom(0, ...buckets), fc.double({ min: 0, max: 3, noNaN: true }));
  await fc.assert(
    fc.asyncProperty(fc.array(fc.tuple(labels, seconds)), async (observations) => {
      const [ours, theirs] = [new Registry(), new Registry()];
      const fast = [
        new FastCounter(described('n', ours)),
        new FastHistogram({ ...described('s', ours), buckets }),
      ] as const;
      const usual = [
        new Counter({ ...described('n', theirs), registers: [theirs] }),
        new Histogram({ ...described('s', theirs), registers: [theirs], buckets }),
      ] as const;
      for (const [counter, histogram] of [fast, usual])
        for (const [of, value] of observations) {
          counter.inc({ ...of });
          histogram.observe({ ...of }, value);
        }
      expect(lines(await ours.metrics())).toEqual(lines(await theirs.metrics()));
      const twice = async (registry: Registry) =>
        AggregatorRegistry.aggregate([await registry.getMetricsAsJSON(), await registry.getMetricsAsJSON()]).metrics();
      expect(lines(await twice(ours))).toEqual(lines(await twice(theirs)));
    }),
  );
});

it('times in seconds', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const registry = new Registry();
  const stop = new FastHistogram({ ...described('s', registry), buckets }).startTimer({ stage: 'inbox', status: 202 });
  vi.advanceTimersByTime(500);
  stop();
  expect(await registry.metrics()).toContain('s_sum{stage="inbox",status="202"} 0.5\n');
});
