/** The `crossdock` command with the verbs that it is given, one file per verb in commands/. */
import { Command } from 'commander';
import pc from 'picocolors';
import packageJson from '../package.json' with { type: 'json' };

interface Verb {
  register(program: Command): void;
}
/** By name. Loaded when asked for: `crossdock trace` need not load the runtime. */
export type Verbs = Record<string, () => Promise<Verb>>;

const HELP = ['help [command]', 'Show help for a command'] as const;

/** `prepare` gets the command that was chosen, with its flags, before it does anything. */
export async function runProgram(verbs: Verbs, prepare: (command: Command) => void | Promise<void> = () => {}) {
  // A flag belongs to the verb that it stands behind: `replay list -o json`.
  const program = new Command('crossdock')
    .description('Develop, run and troubleshoot B2B integrations that are declared as Kubernetes resources')
    .version(packageJson.version, '-V, --version', 'Print the version')
    .helpOption('-h, --help', 'Show this help')
    .helpCommand(...HELP)
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .addHelpText('after', '\nRun "crossdock <command> --help" for the options of a command, and examples.')
    .enablePositionalOptions()
    .hook('preAction', (_, command) => prepare(command));
  // Who reads only the beginning, as `head` does, has had enough.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
    process.exit();
  });
  const verb = process.argv[2] ?? '';
  const wanted = Object.hasOwn(verbs, verb) ? [verbs[verb]!] : Object.values(verbs);
  for (const load of wanted) (await load()).register(program);
  // The verbs have inherited the one without a heading.
  program.commandsGroup('Other:').helpCommand(...HELP);
  try {
    await program.parseAsync(process.argv);
  } catch (error) {
    // What a person did or lacks is said in a line; the stack is for those who ask.
    process.stderr.write(`${pc.red('error')}  ${(error as Error).message}\n`);
    if (process.env.DEBUG) process.stderr.write(`${(error as Error).stack}\n`);
    process.exitCode = 1;
  }
}
