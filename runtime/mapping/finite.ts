import { DocumentError } from '../errors.ts';

/** Throws for the first infinite number or NaN in a result. It would pass schema validation and be written as null. */
export function expectFinite(value: unknown, pointer = ''): void {
  if (typeof value === 'number' && !Number.isFinite(value))
    throw new DocumentError({
      class: 'MappingFailed',
      code: 'D1001',
      message: `The result is ${value}${pointer && ` at ${pointer}`}, which JSON cannot represent; look for a division by zero, and test the divisor first`,
    });
  if (typeof value !== 'object' || value === null) return;
  for (const [key, member] of Object.entries(value))
    expectFinite(member, `${pointer}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`.slice(0, 500));
}
