/** `crossdock restored`: run once after PostgreSQL is restored from a backup, before documents flow again. */
import type { Command } from 'commander';
import pc from 'picocolors';
import { connectBroker } from '../../runtime/broker/amqp.ts';
import { openStore } from '../../runtime/store/postgres.ts';
import { createLog } from '../../runtime/telemetry/log.ts';
import { claimAgain, skipNumbers, untilCaughtUp } from '../../tracker/restored.ts';
import { brokerUri, type DatabaseFlags, databaseUrl, openAccounts, withBroker, withDatabase } from '../accounts.ts';
import { ADMINISTER, examples } from '../help.ts';

const MOST = 1_000_000;

type Flags = DatabaseFlags & { broker?: string; skip: string };

export function register(program: Command): void {
  withBroker(withDatabase(program.command('restored')))
    .helpGroup(ADMINISTER)
    .summary('Prevent duplicates after restoring a database backup')
    .description(
      'Prevent duplicates after restoring a database backup\n\nRun this once after PostgreSQL has been restored and the tracker has been started, before documents flow again. It waits for the tracker to catch up, registers the documents received since the backup for duplicate detection, and advances the EDI control numbers so that none is used twice.',
    )
    .addHelpText('after', examples(['Skip 5,000 control numbers', 'crossdock restored --skip 5000']))
    .option(
      '--skip <n>',
      'How many control numbers to skip: at least as many as any one partner may have used since the backup',
      '1000',
    )
    .action((flags: Flags) => restored(flags));
}

async function restored(flags: Flags): Promise<void> {
  const skip = Number(flags.skip);
  if (!Number.isSafeInteger(skip) || skip < 0 || skip > MOST)
    throw new Error(`--skip ${flags.skip}: a whole number from 0 to ${MOST} is expected`);
  await openAccounts(
    flags,
    async (database, namespace) => {
      const url = databaseUrl(flags);
      const uri = brokerUri(flags, namespace);
      const log = createLog('crossdock', { stream: process.stderr });
      const broker = await connectBroker({
        ...{ uri, name: 'crossdock restored', log: { info() {}, warn() {}, error() {} } },
        signal: AbortSignal.timeout(15_000),
      });
      process.stderr.write('Waiting for the tracker to catch up with the journal\n');
      await untilCaughtUp(database, namespace, broker).finally(() => broker.close());
      const store = openStore({ url, namespace, log });
      try {
        const claimed = await claimAgain(database, namespace, store);
        process.stdout.write(`${claimed} documents registered for duplicate detection\n`);
        // The store has created its tables by now, provided there was anything to claim.
        for (const { counter, value } of await skipNumbers(database, namespace, skip))
          process.stdout.write(`${pc.bold(counter)}  the next control number is ${value + 1}\n`);
      } finally {
        await store.close();
      }
    },
    'Act',
  );
}
