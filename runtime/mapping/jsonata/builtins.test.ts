import { expect, it, onTestFinished, vi } from 'vitest';
import { byProgram } from './testdata/compare.ts';

it.each([
  ['2026-11-24T10:00:00', '2026-11-24T10:00:00.000Z'],
  ['2026-11-24T10:00:00.25', '2026-11-24T10:00:00.250Z'],
  ['2026-11-24T10:00:00+01:00', '2026-11-24T09:00:00.000Z'],
  ['2026-11-24', '2026-11-24T00:00:00.000Z'],
])('reads %s the same way in every time zone of the machine', (written, read) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const zone of ['UTC', 'America/Chicago']) {
    vi.stubEnv('TZ', zone);
    expect(byProgram('$fromMillis($toMillis($))', written)).toEqual({ value: read });
  }
});
