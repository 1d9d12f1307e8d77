/**
 * Compiles a plan so that it is ready to run. Parts are content-addressed, so unchanged ones are not compiled again.
 */
import { compileBounded, compileExpression } from '../../mapping/compile.ts';
import { othersTurn, withRows } from '../../mapping/lookups.ts';
import type { Expression, Form, Table } from '../../mapping/mapping.ts';
import { something } from '../../mapping/nothing.ts';
import { tableOf } from '../../mapping/tables.ts';
import {
  type ConnectorPlan,
  type DestinationPlan,
  mailboxOf,
  type Part,
  type PartHash,
  type Plan,
  type RootEntry,
  type TablePlan,
  type TermsPlan,
} from '../../plan.ts';
import { LiveTable } from '../../tables/live.ts';
import type { CompiledOutcome } from '../outbox/judge.ts';
import type {
  CompiledDestination,
  CompiledIntegration,
  CompiledMapping,
  CompiledPartner,
  CompiledTable,
  CompiledType,
  Evaluating,
} from './compiled.ts';
import { schemaValidator } from './schema.ts';

/** A compiled root, or the reason why it failed to compile. On failure, the caller's last good version stays active. */
export type Outcome<T> = ({ ok: true; value: T } | { ok: false; error: Error; hash: PartHash; generation: number }) & {
  /** Compiles the plan's last good version, for callers that have no active version. */
  lastGood?: () => Outcome<T>;
};

export class PlanCompiler {
  /** Provides the runtime's live tables. Without it, as in the CLI, they are empty. */
  readonly #live: ((plan: TablePlan) => Table) | undefined;
  constructor(live?: (plan: TablePlan) => Table) {
    this.#live = live;
  }
  /** Caches by part hash. An entry is kept while the most recently compiled plan contains it. */
  #types = new Map<PartHash, CompiledType>();
  #mappings = new Map<PartHash, CompiledMapping>();
  #expressions = new Map<PartHash, Expression>();
  #tables = new Map<PartHash, Table>();

  get hasTables(): boolean {
    return this.#tables.size > 0;
  }
  /** The static (not live) tables with this name, in every version that the active plan references. */
  *standing(name: string): Iterable<Table> {
    for (const table of this.#tables.values()) if (table.name === name && !(table instanceof LiveTable)) yield table;
  }

  /**
   * Compiles the plan's new document types and mapping expressions for `compile`, one per turn of the event loop. Each
   * takes milliseconds, and a plan may bring hundreds.
   */
  async prepare(plan: Plan): Promise<void> {
    const parts = new Parts(plan.parts);
    for (const [hash, { part }] of Object.entries(plan.parts)) {
      if ((part !== 'documentType' && part !== 'mapping') || this.#types.has(hash) || this.#expressions.has(hash))
        continue;
      await othersTurn();
      try {
        if (part === 'mapping') this.#expression(parts, hash);
        else this.#type(parts, hash);
      } catch {
        // `compile` meets the error again, and reports it for each root that uses the part.
      }
    }
  }

  compile(plan: Plan): {
    integrations: Map<string, Outcome<CompiledIntegration>>;
    partners: Map<string, Outcome<CompiledPartner>>;
    tables: Map<string, Outcome<CompiledTable>>;
  } {
    const used = new Set(Object.keys(plan.parts));
    for (const cache of [this.#types, this.#mappings, this.#expressions, this.#tables])
      for (const hash of cache.keys()) if (!used.has(hash)) cache.delete(hash);
    const each = <T>(roots: Record<string, RootEntry>, make: (hash: PartHash, generation: number) => T) => {
      const outcomeOf = ({ hash, generation, lastGood }: RootEntry): Outcome<T> => {
        const older = lastGood && { lastGood: () => outcomeOf(lastGood) };
        try {
          return { ok: true, value: make(hash, generation), ...older };
        } catch (error) {
          return { ok: false, error: error as Error, hash, generation, ...older };
        }
      };
      return new Map(Object.entries(roots).map(([name, entry]) => [name, outcomeOf(entry)]));
    };
    const parts = new Parts(plan.parts);
    return {
      integrations: each(plan.index.integrations, (hash, generation) => this.#integration(parts, hash, generation)),
      partners: each(plan.index.partners, (hash, generation) => this.#partner(parts, hash, generation)),
      tables: each(plan.index.tables ?? {}, (hash, generation) => this.#table(parts, hash, generation)),
    };
  }

  #integration(parts: Parts, hash: PartHash, generation: number): CompiledIntegration {
    const plan = parts.get(hash, 'integration');
    const { source } = plan;
    const { documentTypes } = source.partners ??
      source.events ?? {
        documentTypes: source.documentType ? [source.documentType] : [],
      };
    const destinations = new Map(plan.destinations.map((d) => [d.name, this.#destination(parts, plan.name, d)]));
    return {
      plan,
      hash,
      generation,
      takesLong: () => doesAny(destinations.values()),
      types: new Map(documentTypes.map((type) => this.#type(parts, type)).map((type) => [type.plan.type, type])),
      source: {
        ...(source.connector && { connector: parts.get(source.connector, 'connector') }),
        ...(source.documentType && { type: this.#type(parts, source.documentType) }),
        ...(source.mapping && { mapping: this.#mapping(parts, source.mapping) }),
      },
      tables: this.#tablesOf(parts, plan.tables ?? {}),
      ...(plan.ordering && {
        orderKey: compileBounded(plan.ordering.keyExpression, `Integration ${plan.name}, ordering.keyExpression`),
      }),
      destinations,
    };
  }

  #destination(parts: Parts, integration: string, plan: DestinationPlan): CompiledDestination {
    const expressions: Evaluating[] = [];
    const compile = (source: string, what: string) =>
      noted(expressions, compileBounded(source, `Integration ${integration}, destination ${plan.name}, ${what}`));
    const { system } = plan;
    const path = system?.http?.pathExpression;
    const connector = system && parts.get(system.connector, 'connector');
    const fileName =
      (system?.directory ?? system?.sftp)?.fileNameExpression ??
      (connector && mailboxOf(connector)?.fileNameExpression);
    const routingKey = system?.amqp?.routingKeyExpression;
    return {
      plan,
      takesLong: () => doesAny(expressions),
      ...(plan.when && { when: compile(plan.when, 'when') }),
      ...(plan.mapping && { mapping: noted(expressions, this.#mapping(parts, plan.mapping)) }),
      ...(path && { path: compile(path, 'pathExpression') }),
      ...(fileName && { fileName: compile(fileName, 'fileNameExpression') }),
      ...(routingKey && { routingKey: compile(routingKey, 'routingKeyExpression') }),
      ...(plan.partner && { partner: compile(plan.partner.expression, 'partner') }),
      ...(connector && { connector }),
      outcomes: [
        ...plan.outcomes.map((outcome) => ({
          plan: outcome,
          when: compile(outcome.when, 'outcomes'),
          ...(outcome.releaseWhen && { releaseKey: compile(outcome.releaseWhen.keyExpression, 'releaseWhen') }),
        })),
        ...outcomesOf(connector),
      ],
      ...(plan.reply && {
        reply: {
          type: this.#type(parts, plan.reply.documentType),
          ...(plan.reply.mapping && { mapping: this.#mapping(parts, plan.reply.mapping) }),
        },
      }),
    };
  }

  #partner(parts: Parts, hash: PartHash, generation: number): CompiledPartner {
    const plan = parts.get(hash, 'partner');
    const outbound = plan.outbound === undefined ? undefined : parts.get(plan.outbound, 'connector');
    const fileName = outbound && mailboxOf(outbound)?.fileNameExpression;
    return {
      plan,
      hash,
      generation,
      ...(plan.inbound && { inbound: parts.get(plan.inbound, 'connector') }),
      ...(outbound && { outbound }),
      ...(fileName && { fileName: compileBounded(fileName, `Connector ${outbound?.name}, fileNameExpression`) }),
      terms: plan.terms.map((terms) => ({
        plan: terms,
        type: this.#type(parts, terms.documentType),
        ...wireTypeOf(terms, (hash) => this.#type(parts, hash)),
        ...(terms.mapping && { mapping: this.#mapping(parts, terms.mapping) }),
      })),
      outcomes: outcomesOf(outbound),
    };
  }

  #type(parts: Parts, hash: PartHash): CompiledType {
    return cached(this.#types, hash, () => {
      const plan = parts.get(hash, 'documentType');
      const expressions: Evaluating[] = [];
      const compile = (source: string, what: string) =>
        noted(expressions, compileBounded(source, `DocumentType ${plan.name}, ${what}`));
      const { revision } = plan;
      return {
        plan,
        takesLong: () => doesAny(expressions),
        validate: schemaValidator(plan.schema),
        keys: plan.keys.map(({ name, expression }) => ({ name, expression: compile(expression, `key ${name}`) })),
        ...(revision && {
          revision: {
            key: compile(revision.keyExpression, 'revision.keyExpression'),
            ...(revision.sequenceExpression && {
              sequence: compile(revision.sequenceExpression, 'revision.sequenceExpression'),
            }),
            ...(revision.actionExpression && {
              action: compile(revision.actionExpression, 'revision.actionExpression'),
            }),
          },
        }),
        rules: plan.rules.map((rule) => ({
          plan: rule,
          when: compile(rule.when, `rule ${rule.name}`),
          message: compile(rule.messageExpression, `rule ${rule.name}, messageExpression`),
        })),
        tables: this.#tablesOf(parts, plan.tables ?? {}),
      };
    });
  }

  #expression(parts: Parts, hash: PartHash): Expression {
    const plan = parts.get(hash, 'mapping');
    return cached(this.#expressions, hash, () => compileExpression(plan.expression, `Mapping ${plan.name}`));
  }

  #mapping(parts: Parts, hash: PartHash): CompiledMapping {
    return cached(this.#mappings, hash, () => {
      const plan = parts.get(hash, 'mapping');
      const expression = this.#expression(parts, hash);
      const tables = this.#tablesOf(parts, plan.tables);
      const standing = Object.fromEntries(
        Object.entries(plan.tables).map(([name, table]) => {
          const part = parts.get(table, 'table');
          return [name, part.live ? tableOf(part) : tables[name]!];
        }),
      );
      const schema = plan.targetSchema;
      const inForm = (form: Form) => (input: unknown, bindings: Record<string, unknown>) =>
        something(expression.evaluate(input, { tables, bindings, form }), plan.name, input);
      return {
        plan,
        hash,
        takesLong: expression.takesLong,
        run: inForm({ schema, sorted: true }),
        write: inForm({ schema }),
        json: inForm({ schema, bytes: true }) as CompiledMapping['json'],
        test: async (input, bindings) =>
          withRows(() => expression.evaluate(input, { tables: standing, bindings, form: { schema } })),
      };
    });
  }

  #table(parts: Parts, hash: PartHash, generation: number): CompiledTable {
    const plan = parts.get(hash, 'table');
    const { events = [], tables = {}, seed } = plan.live ?? {};
    return {
      plan,
      hash,
      generation,
      events: events.map((event, i) => ({
        plan: event,
        key: compileBounded(event.keyExpression, `ReferenceTable ${plan.name}, spec.events[${i}].keyExpression`),
        row: compileBounded(event.expression, `ReferenceTable ${plan.name}, spec.events[${i}].expression`),
      })),
      tables: this.#tablesOf(parts, tables),
      ...(seed && { seed: parts.get(seed.connector, 'connector') }),
    };
  }

  #tablesOf(parts: Parts, tables: Record<string, PartHash>): Record<string, Table> {
    const made = (plan: TablePlan) => (plan.live && this.#live ? this.#live(plan) : tableOf(plan));
    const table = (hash: PartHash) => cached(this.#tables, hash, () => made(parts.get(hash, 'table')));
    return Object.fromEntries(Object.entries(tables).map(([name, hash]) => [name, table(hash)]));
  }
}

function wireTypeOf({ csv, fixed, xml, json }: TermsPlan, typeOf: (hash: PartHash) => CompiledType) {
  const hash = (csv ?? fixed ?? xml ?? json)?.wireType;
  return hash === undefined ? {} : { wireType: typeOf(hash) };
}

const doesAny = (all: Iterable<Evaluating>): boolean => {
  for (const each of all) if (each.takesLong()) return true;
  return false;
};
const noted = <T extends Evaluating>(all: Evaluating[], one: T): T => {
  all.push(one);
  return one;
};

const cached = <T>(cache: Map<PartHash, T>, hash: PartHash, make: () => T): T => {
  const known = cache.get(hash);
  if (known) return known;
  const made = make();
  cache.set(hash, made);
  return made;
};

/** Looks up parts by hash and checks that they are of the expected kind. */
class Parts {
  readonly #parts: Record<PartHash, Part>;
  constructor(parts: Record<PartHash, Part>) {
    this.#parts = parts;
  }
  get<K extends Part['part']>(hash: PartHash, kind: K): Extract<Part, { part: K }> {
    const part = this.#parts[hash];
    if (part?.part !== kind)
      throw new Error(`the plan names part ${hash} as ${kind}, but it holds ${part?.part ?? 'nothing'}`);
    return part as Extract<Part, { part: K }>;
  }
}

/** A connector's own outcomes, which apply to everything sent through it. */
const outcomesOf = (connector: ConnectorPlan | undefined): CompiledOutcome[] =>
  (connector?.http?.outcomes ?? []).map((plan) => ({
    plan,
    when: compileBounded(plan.when, `Connector ${connector!.name}, outcomes`),
  }));
