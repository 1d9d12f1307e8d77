import { DocumentError } from '../../errors.ts';

/**
 * A Crossdock function. Its arity, as seen by higher-order functions, is the number of required parameters of `run`.
 */
export interface Definition {
  /** The names of the parameters. Optional ones end with `?`. */
  parameters: readonly string[];
  run: (...args: never[]) => unknown;
  /** Argument types in JSONata's notation. Without a signature, the function checks its own arguments. */
  signature?: string;
  /** See FunctionValue. */
  whole?: number;
}

/** Creates a function's error. The message should say what is wrong and how to fix it. */
export const refused = (code: string, message: string): DocumentError =>
  new DocumentError({ class: 'MappingFailed', code, message });

/**
 * Returns a check that throws unless a call has the right number of arguments. Ignoring a third factor or a second
 * amount would give a wrong total without an error.
 */
export function countCheckOf(name: string, { parameters }: Definition): (count: number) => void {
  const most = parameters.length;
  const least = parameters.filter((parameter) => !parameter.endsWith('?')).length;
  const takes = `${least === most ? most : `${least} or ${most}`} argument${most === 1 ? '' : 's'}`;
  return (count) => {
    if (count < least || count > most)
      throw refused(
        'function.arguments',
        `$${name} takes ${takes}, but is given ${count}; write $${name}(${parameters.join(', ')})`,
      );
  };
}
