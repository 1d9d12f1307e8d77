/** Flags that many verbs have. */
import { InvalidArgumentError, Option } from 'commander';
import { userName } from './user-name.ts';

export interface Output {
  output: 'text' | 'json';
}

export const output = (): Option =>
  new Option('-o, --output <format>', 'Output format').choices(['text', 'json']).default('text');

/** To the standard output: `value` as JSON where that is asked for, else the text for people. */
export function print(flags: Output, value: object, text: () => string): void {
  process.stdout.write(flags.output === 'json' ? `${JSON.stringify(value, null, 2)}\n` : text());
}

export const actor = (): Option =>
  new Option('--by <name>', 'Your name, for the record; required in a pod').default(userName(), 'your login name');

export const limit = (what: string, usual: number): Option =>
  new Option('--limit <n>', what).default(usual).argParser(count);

/** By one of the beginnings. An empty one, as a shell makes of a variable that is not set, names nothing. */
export const isNamed = (id: string, beginnings: readonly string[]): boolean =>
  beginnings.some((one) => one !== '' && id.startsWith(one));

/** Of a flag that takes a whole number above 0. */
function count(text: string): number {
  const number = Number(text);
  if (!Number.isSafeInteger(number) || number < 1)
    throw new InvalidArgumentError('A whole number above 0 is expected.');
  return number;
}
