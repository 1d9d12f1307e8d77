/** `crossdock exceptions assign | comment | snooze | escalate | resolve`: what a person does about exceptions of a transaction. */
import type { Command } from 'commander';
import type { ExceptionActKind, ExceptionActRequest } from '../tracker/acts/contract.ts';
import { actOnExceptions } from '../tracker/acts/exceptions.ts';
import { readExceptions } from '../tracker/transactions.ts';
import { type DatabaseFlags, openAccounts, withDatabase } from './accounts.ts';
import { isNamed, type Output, output, print } from './flags.ts';
import { amount, failuresText } from './text.ts';
import { figure } from './transactions-text.ts';
import { userName } from './user-name.ts';

interface Flags extends DatabaseFlags, Output {
  by: string;
  text?: string;
  owner?: string;
  until?: string;
  as?: string;
  expected?: string;
  actual?: string;
  money?: string;
}

export function registerActs(exceptions: Command): void {
  const verb = (name: string, kind: ExceptionActKind, description: string) =>
    withDatabase(exceptions.command(name))
      .description(description)
      .argument('<key>', 'of the transaction, e.g. PO-1001')
      .argument('[ids...]', 'of its exceptions, as `-o json` shows them, or their beginnings; all open ones without')
      .option('--by <name>', 'who', userName())
      .addOption(output())
      .action((key: string, ids: string[], flags: Flags) => act(key, ids, kind, flags));
  verb('assign', 'Assign', 'give them to somebody').requiredOption('--owner <name>', 'who is to care; "" for nobody');
  verb('comment', 'Comment', 'say something to them').requiredOption('--text <text>', 'what');
  verb('snooze', 'Snooze', 'out of sight until a time').requiredOption('--until <time>', 'RFC 3339');
  verb('escalate', 'Escalate', 'mark them for who is above')
    .option('--owner <name>', 'and give them to somebody')
    .option('--text <text>', 'why');
  verb('resolve', 'Resolve', 'close them; other figures open them again')
    .requiredOption('--text <text>', 'why; kept in the audit')
    .requiredOption('--as <resolution>', 'what is decided: one of those that the BusinessProcess declares')
    .option('--expected <figure>', 'that you saw; where it is another by now, nothing is decided')
    .option('--actual <figure>', 'that you saw, likewise')
    .option('--money <amount>', 'at stake, that you saw; where it is more by now, nothing is decided');
}

async function act(key: string, ids: readonly string[], kind: ExceptionActKind, flags: Flags): Promise<void> {
  const { by, text, owner, until, as: resolution } = flags;
  const time = until === undefined ? undefined : Date.parse(until);
  if (Number.isNaN(time)) throw new Error(`--until ${until}: write a time as 2026-11-24T06:00:00Z`);
  const request: ExceptionActRequest = { kind, by, text, owner, until: time, resolution };
  await openAccounts(
    flags,
    async (database, namespace) => {
      const open = await readExceptions(database, namespace, { key });
      const meant = open.filter(({ id }) => ids.length === 0 || isNamed(id, ids));
      if (meant.length === 0)
        throw new Error(`${key} has no such open exception: see crossdock exceptions --key ${key}`);
      const seen = meant.map((one) => ({
        ...one,
        expected: seenAs(flags.expected, one.kind, one.expected),
        actual: seenAs(flags.actual, one.kind, one.actual),
        money: seenMoney(flags.money, one.money),
      }));
      const report = await actOnExceptions(database, namespace, seen, request);
      const { done, failed } = report;
      print(flags, report, () => `${failuresText(failed)}${done} of ${meant.length} done\n`);
      if (failed.length > 0) process.exitCode = 1;
    },
    'Act',
  );
}

/** A person writes a figure as it was shown. */
const seenAs = (said: string | undefined, kind: string, now: string): string =>
  said === undefined || said === figure(kind, now) ? now : said;
const seenMoney = (said: string | undefined, now: string | undefined): string | undefined =>
  said === undefined || (now !== undefined && said === amount(now)) ? now : said;
