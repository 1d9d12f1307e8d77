/** What a plan is when it is ready to run: expressions compiled, schemas validated, tables indexed. */
import type { ValidateFunction } from 'ajv/dist/2020.js';
import type { Expression, Table } from '../../mapping/mapping.ts';
import type {
  ConnectorPlan,
  DestinationPlan,
  DocumentTypePlan,
  IntegrationPlan,
  MappingPlan,
  PartHash,
  PartnerPlan,
  RulePlan,
  TermsPlan,
} from '../../plan.ts';
import type { Folding } from '../../tables/fold.ts';
import type { CompiledOutcome } from '../outbox/judge.ts';

/** Whether any of its expressions takes long: see Expression. */
export type Evaluating = Pick<Expression, 'takesLong'>;

export interface CompiledType extends Evaluating {
  plan: DocumentTypePlan;
  validate: ValidateFunction;
  keys: { name: string; expression: Expression }[];
  revision?: { key: Expression; sequence?: Expression; action?: Expression };
  rules: { plan: RulePlan; when: Expression; message: Expression }[];
  tables: Record<string, Table>;
}
export interface CompiledMapping extends Evaluating {
  plan: MappingPlan;
  hash: PartHash;
  /**
   * To a canonical document, its keys in canonical order. Binding `$partner` is the Partner's resource name. Result shaped by the target's
   * schema. Inside `withRows` only.
   */
  run(input: unknown, bindings: Record<string, unknown>): unknown;
  /** As `run`, with keys as the mapping writes them, for a system or a partner. */
  write(input: unknown, bindings: Record<string, unknown>): unknown;
  /** As `run`, with live tables empty: what its tests expect must not depend on what is in them. */
  test(input: unknown, bindings: Record<string, unknown>): Promise<unknown>;
}
export interface CompiledDestination extends Evaluating {
  plan: DestinationPlan;
  when?: Expression;
  mapping?: CompiledMapping;
  /** The value that the shipment's target takes from the canonical document. */
  path?: Expression;
  fileName?: Expression;
  routingKey?: Expression;
  partner?: Expression;
  connector?: ConnectorPlan;
  outcomes: CompiledOutcome[];
  reply?: { type: CompiledType; mapping?: CompiledMapping };
}
export interface CompiledIntegration extends Evaluating {
  plan: IntegrationPlan;
  hash: PartHash;
  generation: number;
  source: { connector?: ConnectorPlan; type?: CompiledType; mapping?: CompiledMapping };
  /** Types that come in, by event type. */
  types: ReadonlyMap<string, CompiledType>;
  /** For the expressions of the destinations. */
  tables: Record<string, Table>;
  /** Of the key that keeps an order. */
  orderKey?: Expression;
  destinations: Map<string, CompiledDestination>;
}
/** A live table. */
export interface CompiledTable extends Folding {
  hash: PartHash;
  generation: number;
  seed?: ConnectorPlan;
}
export interface CompiledTerms {
  plan: TermsPlan;
  type: CompiledType;
  wireType?: CompiledType;
  mapping?: CompiledMapping;
}
export interface CompiledPartner {
  plan: PartnerPlan;
  hash: PartHash;
  generation: number;
  inbound?: ConnectorPlan;
  outbound?: ConnectorPlan;
  /** Of the outbound channel, over the canonical document; without one the format names the file. */
  fileName?: Expression;
  terms: CompiledTerms[];
  /** Of the outbound channel. */
  outcomes: CompiledOutcome[];
}
