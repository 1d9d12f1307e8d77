/** Crossdock's additions to JSONata's functions. Each is documented with examples in ../README.md. */
import { parse } from '../jsonata/ast.ts';
import type { FunctionValue } from '../jsonata/functions.ts';
import { DATES } from './dates.ts';
import { DECIMAL } from './decimal.ts';
import { countCheckOf, type Definition } from './definition.ts';
import { GS1 } from './gs1.ts';
import { REFERENCE } from './reference.ts';
import { UNIT } from './units.ts';
import { UUIDS } from './uuid.ts';
import { ZONES } from './zones.ts';

/** By name, in the form that the jsonata library expects. */
export const DEFINITIONS: Readonly<Record<string, Definition>> = {
  ...REFERENCE,
  ...DECIMAL,
  ...DATES,
  ...ZONES,
  ...GS1,
  ...UNIT,
  ...UUIDS,
};

/** By name, in the form that compiled expressions expect. */
export const FUNCTIONS: ReadonlyMap<string, FunctionValue> = new Map(
  Object.entries(DEFINITIONS).map(([name, definition]) => {
    const { run, signature, whole } = definition;
    const expectCount = countCheckOf(name, definition);
    const called = (args: unknown[]) => {
      expectCount(args.length);
      return (run as (...args: unknown[]) => unknown)(...args);
    };
    return [
      name,
      Object.assign(called as unknown as FunctionValue, {
        kind: 'native' as const,
        arity: run.length,
        // A partial application passes on all the arguments that it has, including optional ones.
        parameters: Number.POSITIVE_INFINITY,
        signature: signature ? signatureOf(signature) : undefined,
        whole,
      }),
    ];
  }),
);

function signatureOf(text: string): FunctionValue['signature'] {
  return parse(`function($a, $b, $c, $d)${text}{1}`).signature;
}
