/** `crossdock dlq`: inspects, replays or discards letters. Exits with 1 if nothing was found or an action failed. */
import type { Command } from 'commander';
import type pg from 'pg';
import pc from 'picocolors';
import type { Letter } from '../../runtime/pipeline/letters.ts';
import { LetterBox, QUEUES, type QueueName } from '../../tracker/letters/box.ts';
import { readGroups } from '../../tracker/letters/groups.ts';
import type { LetterAct } from '../../tracker/letters/pass-over.ts';
import { type DatabaseFlags, NO_BROKER, openAccounts, withBroker, withDatabase } from '../accounts.ts';
import { runningDev, runningDevs } from '../dev-file.ts';
import { act, type Selection, selects } from '../dlq.ts';
import { fingerprintsText, groupsOf, letterText, listText } from '../dlq-text.ts';
import { actor, limit, type Output, output, print } from '../flags.ts';
import { examples, FIX } from '../help.ts';
import { failuresText } from '../text.ts';

interface BrokerFlags {
  broker?: string;
  namespace?: string;
  parked?: boolean;
  lost?: boolean;
}
interface SelectionFlags {
  class?: string;
  code?: string;
  integration?: string;
  group?: string;
  all?: boolean;
}
type GroupFlags = DatabaseFlags & Output & { integration?: string; partner?: string; parked?: boolean };
type ActFlags = BrokerFlags &
  SelectionFlags &
  Output & { database?: string; allowUnchecked?: boolean; reason: string; by: string };

const HOW_TO_CHECK = `An outdated letter can take effect twice, so the unchecked letters stay in their queue.
Check that --database names the tracker's database and -n its namespace, and run the command again when it answers.
To accept the risk instead, add --allow-unchecked.
`;

export function register(program: Command): void {
  const dlq = program
    .command('dlq')
    .helpGroup(FIX)
    .summary('Inspect, replay or discard dead letters')
    .description(
      'Inspect, replay or discard dead letters\n\nA dead letter is a document that failed and is waiting for a person. Without a subcommand, runs "groups", which reads the tracker\'s database. "replay" and "park" need RabbitMQ and that database; the other subcommands need only RabbitMQ.',
    )
    .addHelpText(
      'after',
      examples(
        ['See what failed, grouped by cause', 'crossdock dlq groups'],
        [
          'Retry one group after fixing its cause',
          'crossdock dlq replay --group 9f31c07ab2de --reason "mapping fixed"',
        ],
      ),
    );
  const verb = (name: string) =>
    withBroker(dlq.command(name))
      .option(
        '-n, --namespace <name>',
        'Namespace to use (default: that of the pod or the running `crossdock dev`, otherwise "default")',
      )
      .option('--parked', 'Use the queue of parked documents, which are waiting for data or a decision')
      .option('--lost', 'Use the queue of lost messages, whose own queue no longer exists');
  const selecting = (command: Command) =>
    command
      .option('--class <class>', 'Select letters with this error class, e.g. MappingFailed')
      .option('--code <code>', 'Select letters with this error code, e.g. http.422')
      .option('--integration <name>', 'Select letters of this Integration')
      .option('--group <fingerprint>', 'Select letters in this group, as shown by `crossdock dlq groups`');

  withDatabase(dlq.command('groups', { isDefault: true }))
    .description('Group dead letters by cause and location, largest first')
    .option('--integration <name>', 'Select letters of this Integration')
    .option('--partner <name>', 'Select letters from or to this Partner')
    .option('--parked', 'Show parked documents instead of dead letters')
    .addOption(output())
    .action((flags: GroupFlags) => groups(flags));
  selecting(verb('list'))
    .description('List dead letters, with a summary by cause and location')
    .addOption(limit('Maximum number of letters to show in text output', 30))
    .addOption(output())
    .action((flags: BrokerFlags & SelectionFlags & Output & { limit: number }) => list(flags));
  verb('show')
    .argument('<id>', 'ID or ID prefix of a letter or document')
    .description('Show a dead letter and why it failed')
    .option('--body', 'Print only the raw body; sensitive fields are not redacted')
    .addOption(output())
    .action((id: string, flags: BrokerFlags & Output & { body?: boolean }) => show(id, flags));
  for (const [name, outcome, description] of [
    ['replay', 'Replayed', 'Send dead letters back to the stage that failed'],
    ['discard', 'Discarded', 'Remove dead letters permanently'],
    ['park', 'Parked', 'Set dead letters aside in the parked queue'],
  ] as const) {
    const command = selecting(verb(name))
      .argument('[ids...]', 'IDs or ID prefixes of letters or documents')
      .description(description)
      .option('--all', 'Select all letters in the queue')
      .requiredOption('--reason <text>', 'Reason, recorded in the journal (required)')
      .addOption(actor())
      .addOption(output())
      .action((ids: string[], flags: ActFlags) => run(ids, flags, outcome));
    if (outcome !== 'Discarded')
      command
        .option(
          '--database <url>',
          "PostgreSQL URL of the tracker's database, used to refuse outdated letters (default: $CROSSDOCK_DATABASE, or that of the running `crossdock dev`)",
        )
        .option(
          '--allow-unchecked',
          "Proceed if the database is unknown, down or not the namespace's; an outdated letter can then take effect twice",
        );
  }
}

async function groups(flags: GroupFlags): Promise<void> {
  const { integration, partner, parked } = flags;
  const found = await openAccounts(flags, (database, namespace) =>
    readGroups(database, namespace, {
      state: parked ? 'Parked' : 'DeadLettered',
      ...(integration && { integration }),
      ...(partner && { partner }),
    }),
  );
  print(flags, { groups: found }, () => fingerprintsText(found, Boolean(parked)));
}

function placeOf(flags: BrokerFlags): { uri: string; queue: QueueName; namespace: string; devDatabase?: string } {
  if (flags.parked && flags.lost) throw new Error('--parked or --lost, not both');
  const told = flags.broker ?? process.env.CROSSDOCK_BROKER;
  const dev = told ? runningDevs()[0] : runningDev(flags.namespace);
  const uri = told ?? dev?.broker;
  if (!uri) throw new Error(NO_BROKER);
  const queue = flags.parked ? QUEUES.parked : flags.lost ? QUEUES.lost : QUEUES.dead;
  const devDatabase = uri === dev?.broker ? dev.database : undefined;
  return { uri, queue, namespace: flags.namespace ?? dev?.namespace ?? 'default', devDatabase };
}

async function list(flags: BrokerFlags & SelectionFlags & Output & { limit: number }): Promise<void> {
  const { uri, queue } = placeOf(flags);
  const selection: Selection = { ...flags, all: true };
  const letters: Letter[] = [];
  const box = await LetterBox.open({ uri }, queue);
  try {
    for await (const { letter } of box.letters()) if (selects(selection, letter, queue)) letters.push(letter);
  } finally {
    await box.close();
  }
  letters.sort((a, b) => (b.failedAt ?? 0) - (a.failedAt ?? 0) || (a.id < b.id ? -1 : 1));
  print(flags, { queue, groups: groupsOf(letters), letters }, () => listText(queue, letters, flags.limit));
}

async function show(id: string, flags: BrokerFlags & Output & { body?: boolean }): Promise<void> {
  const { uri, queue } = placeOf(flags);
  const box = await LetterBox.open({ uri }, queue);
  let found = 0;
  try {
    for await (const { letter, message } of box.letters()) {
      if (!selects({ ids: [id] }, letter)) continue;
      found += 1;
      if (flags.body) process.stdout.write(message.body);
      else print(flags, { ...letter, headers: message.headers }, () => letterText(letter, message));
    }
  } finally {
    await box.close();
  }
  if (found === 0) notFound(`${id} is not in ${queue}`);
}

async function run(ids: string[], flags: ActFlags, outcome: LetterAct['outcome']): Promise<void> {
  const { uri, queue, namespace, devDatabase } = placeOf(flags);
  const { class: errorClass, code, integration, group, all, reason, by, allowUnchecked } = flags;
  if (ids.length === 0 && !errorClass && !code && !integration && !group && !all)
    throw new Error('Which letters? Name ids, --class, --code, --integration, --group, or --all');
  const selection: Selection = { ids, class: errorClass, code, integration, group, all };
  const database = flags.database ?? process.env.CROSSDOCK_DATABASE ?? devDatabase;
  const actWith = (accounts?: pg.Pool) =>
    act(uri, queue, namespace, selection, { outcome, by, reason }, { database: accounts, allowUnchecked });
  const { done, failed, left, unchecked, blocked } = await (database
    ? openAccounts({ database, namespace }, actWith)
    : actWith());
  const failures = failed.map(({ letter, message }) => ({ id: letter.id, message }));
  const sum = `${done.length} ${outcome.toLowerCase()}, ${failed.length} failed, ${left} left in ${queue}\n`;
  const warning = unchecked === undefined ? '' : `Not checked for outdated letters: ${unchecked}\n`;
  const advice = blocked === undefined ? '' : `Cannot check for outdated letters: ${blocked}\n${HOW_TO_CHECK}`;
  print(
    flags,
    { queue, done: done.length, failed: failures, left, unchecked, blocked },
    () => failuresText(failures) + sum + warning + advice,
  );
  if (done.length === 0 && failed.length === 0) notFound('no dead letter matches the selection');
  if (failed.length > 0) process.exitCode = 1;
}

function notFound(message: string): void {
  process.stderr.write(`${pc.red('error')}  ${message}\n`);
  process.exitCode = 1;
}
