import { Command } from 'commander';
import { expect, it } from 'vitest';
import { commands } from './commands.ts';

const program = new Command('crossdock');
for (const load of Object.values(commands)) (await load()).register(program);

const below = (parent: Command): (readonly [string, Command])[] =>
  parent.commands.flatMap((one) => [[`${parent.name()} ${one.name()}`, one] as const, ...below(one)]);

it('every command is listed under a heading', () => {
  expect([...new Set(program.commands.map((one) => one.helpGroup()))]).toEqual([
    'Develop:',
    'Observe:',
    'Fix:',
    'Administer:',
  ]);
});

it.each(below(program))('%s, its arguments and its options are described in one style', (_, command) => {
  const parts = [...command.registeredArguments, ...command.options].map(({ description }) => description);
  for (const text of [command.summary() || command.description(), ...parts]) expect(text).toMatch(/^[A-Z].*[^.]$/);
});
