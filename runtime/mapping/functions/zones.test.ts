import { Temporal } from 'temporal-polyfill';
import { expect, it } from 'vitest';
import { compileExpression, NO_CONTEXT } from '../compile.ts';

const both = compileExpression('[$fromZone(local, zone), $fromZone(local, zone) ~> $toZone(zone)]', 'a test');

// Half an hour of offset, half an hour of change, a change at midnight, and a day that was left out.
it.each(['Europe/Berlin', 'America/St_Johns', 'Australia/Lord_Howe', 'America/Sao_Paulo', 'Pacific/Apia'])(
  'agrees with Temporal around the changes of clocks in %s',
  (zone) => {
    let change = Temporal.Instant.from('2011-01-01T00:00Z').toZonedDateTimeISO(zone);
    for (let n = 0; n < 3; n++) {
      change = change.getTimeZoneTransition('next')!;
      for (let minutes = -120; minutes <= 120; minutes += 15) {
        const local = change.toPlainDateTime().add({ minutes });
        const zoned = local.toZonedDateTime(zone);
        expect(both.evaluate({ local: local.toString(), zone }, NO_CONTEXT)).toEqual([
          zoned.toInstant().toString(),
          zoned.toString({ timeZoneName: 'never' }),
        ]);
      }
    }
  },
);
