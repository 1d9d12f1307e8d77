import fc from 'fast-check';
import { expect, it } from 'vitest';
import { InFlight } from './in-flight.ts';

it('holds what a Map by sequence would, in whatever order confirms come', () => {
  const steps = fc.array(fc.oneof(fc.constant('add' as const), fc.nat(12)), { size: 'medium' });
  const inFlight = new InFlight<string>();
  fc.assert(
    fc.property(steps, (all) => {
      const model = new Map<number, string>();
      let next = 1;
      for (const step of all) {
        if (step === 'add') {
          inFlight.add(`message ${next}`);
          model.set(next, `message ${next++}`);
        } else {
          expect(inFlight.take(step)).toBe(model.get(step));
          model.delete(step);
        }
        expect([inFlight.size, inFlight.next, inFlight.lowest]).toEqual([
          model.size,
          next,
          Math.min(next, ...model.keys()),
        ]);
      }
      expect(inFlight.takeAll()).toEqual([...model.values()]);
    }),
  );
});
