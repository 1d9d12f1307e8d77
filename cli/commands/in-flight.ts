/** `crossdock in-flight`: lists the documents in flight, and writes off those for which no message is left. */
import type { Command } from 'commander';
import pc from 'picocolors';
import { connectBroker } from '../../runtime/broker/amqp.ts';
import { openJournal } from '../../runtime/journal/writer.ts';
import type { Person } from '../../tracker/acts/contract.ts';
import { type InFlight, readInFlight, writeOff } from '../../tracker/acts/write-off.ts';
import { brokerUri, type DatabaseFlags, openAccounts, withBroker, withDatabase } from '../accounts.ts';
import { actor, limit, type Output, output, print } from '../flags.ts';
import { examples, FIX } from '../help.ts';
import { columns, counted, cut, dateTime } from '../text.ts';

type ListFlags = DatabaseFlags & Output & { destination?: string; limit: number };
type WriteOffFlags = DatabaseFlags & Person & { broker?: string; destination: string };

const CONNECT_DEADLINE_MS = 15_000;
const quiet = { info() {}, warn() {}, error() {} };

export function register(program: Command): void {
  const inFlight = program
    .command('in-flight')
    .helpGroup(FIX)
    .summary('List documents in flight, or write them off')
    .description('List documents in flight, or write them off\n\nWithout a subcommand, runs "list".')
    .addHelpText(
      'after',
      examples([
        'See what has been waiting longest for one destination',
        'crossdock in-flight --destination orders/erp',
      ]),
    );
  withDatabase(inFlight.command('list', { isDefault: true }))
    .description('List documents in flight, starting with those that have waited longest')
    .option('--destination <name>', 'Show only documents for this destination, e.g. orders/erp')
    .addOption(limit('Maximum number of documents to show', 50))
    .addOption(output())
    .action((flags: ListFlags) =>
      openAccounts(flags, async (database, namespace) => {
        const accounts = await readInFlight(database, namespace, flags);
        print(flags, { accounts }, () => listText(accounts));
      }),
    );
  withBroker(withDatabase(inFlight.command('write-off')))
    .argument('<ids...>', 'Full IDs of the documents, as shown by `crossdock in-flight list`')
    .summary('Stop counting documents as in flight')
    .description(
      'Stop counting documents as in flight\n\nUse this if no message is left for them. It removes no message: a document that is still in a queue is processed as usual, and its outcome replaces the write-off.',
    )
    .requiredOption('--destination <name>', 'Destination, as shown by `crossdock in-flight list` (required)')
    .requiredOption('--reason <text>', 'Reason, recorded in the journal and the audit log (required)')
    .addOption(actor())
    .action((ids: string[], flags: WriteOffFlags) => run(ids, flags));
}

function listText(accounts: readonly InFlight[]): string {
  if (accounts.length === 0) return 'No documents are in flight.\n';
  const rows = accounts.map(({ document, destination, keys = {}, outcome, attempt, at }) => [
    dateTime(at),
    document,
    // The intake has no name. This is how to pass that to --destination.
    destination || "''",
    cut(Object.values(keys).flat().join(', '), 24),
    outcome === 'Retrying' ? `attempt ${attempt} failed` : 'no attempt recorded',
  ]);
  return `${columns([['last event', 'document', 'destination', 'keys', 'progress'].map(pc.dim), ...rows]).join('\n')}\n`;
}

const run = (ids: string[], flags: WriteOffFlags): Promise<void> =>
  openAccounts(
    flags,
    async (database, namespace) => {
      const uri = brokerUri(flags, namespace);
      const signal = AbortSignal.timeout(CONNECT_DEADLINE_MS);
      const broker = await connectBroker({ uri, name: 'crossdock in-flight', log: quiet, signal });
      const journal = openJournal(broker, { namespace, log: quiet });
      try {
        const count = await writeOff({ database, namespace, journal }, flags.destination, ids, flags);
        process.stdout.write(`${counted(count, 'document')} written off at ${flags.destination}\n`);
      } finally {
        await journal.close();
        await broker.close();
      }
    },
    'Act',
  );
