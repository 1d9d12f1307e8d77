/** The types of a plan that is ready to run: expressions compiled, schemas validated, tables indexed. */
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

/** Whether any of an object's expressions is slow; see Expression. */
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
   * Maps to a canonical document, with keys in canonical order and shaped by the target schema. The binding `$partner`
   * is the Partner's resource name. Call only inside `withRows`.
   */
  run(input: unknown, bindings: Record<string, unknown>): unknown;
  /** Like `run`, but keeps keys in the mapping's order. For output to a system or partner. */
  write(input: unknown, bindings: Record<string, unknown>): unknown;
  /** Like `write`, as JSON. */
  json(input: unknown, bindings: Record<string, unknown>): Buffer;
  /** Like `run`, but with empty live tables, so that test results do not depend on their content. */
  test(input: unknown, bindings: Record<string, unknown>): Promise<unknown>;
}
export interface CompiledDestination extends Evaluating {
  plan: DestinationPlan;
  when?: Expression;
  mapping?: CompiledMapping;
  /** This and the next three expressions compute the shipment's target from the canonical document. */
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
  /** The inbound document types, by event type. */
  types: ReadonlyMap<string, CompiledType>;
  /** The tables that the destinations' expressions can use. */
  tables: Record<string, Table>;
  /** Computes the key for ordered delivery. */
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
  /**
   * The outbound channel's file name expression, evaluated on the canonical document. Without it, the format names the
   * file.
   */
  fileName?: Expression;
  terms: CompiledTerms[];
  /** The outbound channel's outcomes. */
  outcomes: CompiledOutcome[];
}
