import type { Verbs } from './program.ts';

/** What needs database and broker of a namespace, and no clone: the image has these. */
export const onCall: Verbs = {
  status: () => import('./commands/status.ts'),
  trace: () => import('./commands/trace.ts'),
  sla: () => import('./commands/sla.ts'),
  report: () => import('./commands/report.ts'),
  audit: () => import('./commands/audit.ts'),
  dlq: () => import('./commands/dlq.ts'),
  replay: () => import('./commands/replay.ts'),
  exceptions: () => import('./commands/exceptions.ts'),
  fact: () => import('./commands/fact.ts'),
  tables: () => import('./commands/tables.ts'),
  restored: () => import('./commands/restored.ts'),
};
