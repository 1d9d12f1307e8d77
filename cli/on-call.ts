import type { Verbs } from './program.ts';

/**
 * The subcommands available in the image. They need a namespace's database and broker, but no clone of the repository.
 */
export const onCall: Verbs = {
  status: () => import('./commands/status.ts'),
  trace: () => import('./commands/trace.ts'),
  sla: () => import('./commands/sla.ts'),
  report: () => import('./commands/report.ts'),
  audit: () => import('./commands/audit.ts'),
  dlq: () => import('./commands/dlq.ts'),
  replay: () => import('./commands/replay.ts'),
  'in-flight': () => import('./commands/in-flight.ts'),
  exceptions: () => import('./commands/exceptions.ts'),
  fact: () => import('./commands/fact.ts'),
  tables: () => import('./commands/tables.ts'),
  restored: () => import('./commands/restored.ts'),
};
