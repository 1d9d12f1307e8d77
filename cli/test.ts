/** Runs the tests of the Mappings in a folder and reports them as text, JSON or JUnit XML. */
import type { ErrorObject } from 'ajv';
import type { Folder } from '../crds/folder.ts';
import type { MappingSide, MappingSpec } from '../crds/generated/types.ts';
import { compileExpression } from '../runtime/mapping/compile.ts';
import { place } from '../runtime/mapping/errors.ts';
import { Coverage, type Way } from '../runtime/mapping/jsonata/coverage.ts';
import { tableOf } from '../runtime/mapping/tables.ts';
import { runMappingTest } from '../runtime/mapping/tests.ts';
import { messageOf } from '../runtime/pipeline/intake/check.ts';
import { schemaValidator } from '../runtime/pipeline/plan/schema.ts';
import type { MappingPlan, Part, TablePlan } from '../runtime/plan.ts';
import { builtIn } from './built.ts';
import { counted } from './text.ts';
import { type Recipients, recipientsIn, unsendable, unwritable } from './written.ts';

interface TestResult {
  name: string;
  /** Wall-clock time in ms. */
  duration: number;
  /** Why the test failed; absent if it passed. */
  failure?: string;
  /**
   * Set if the test passed but its result is invalid for the target type or format, or could not be checked. An invalid
   * result may be a deliberate excerpt or a mistake.
   */
  refused?: string;
}
interface MappingResult {
  mapping: string;
  file: string;
  line: number;
  /** Why none of its tests could run. */
  error?: string;
  tests: TestResult[];
  /** Branch coverage of the expression over all tests; absent if none ran. */
  coverage?: { branches: number; untaken: Untaken[] };
}
interface Untaken {
  place: string;
  of: string;
  way: Way;
}

export async function testFolder(folder: Folder): Promise<MappingResult[]> {
  const built = builtIn(folder);
  const recipients = recipientsIn(folder, built);
  const results: MappingResult[] = [];
  for (const { kind, metadata, spec } of folder.resources) {
    if (kind !== 'Mapping') continue;
    const { name } = metadata;
    const { file, line } = folder.locate('Mapping', name, 'metadata.name') ?? { file: '', line: 0 };
    const { plan, parts, error } = built<MappingPlan>(kind, name);
    const result: MappingResult = { mapping: name, file, line, tests: [] };
    results.push(
      plan
        ? await testMapping(result, plan, parts, (spec as MappingSpec).to, recipients.get(name) ?? [])
        : { ...result, error },
    );
  }
  return results;
}

async function testMapping(
  result: MappingResult,
  plan: MappingPlan,
  parts: Record<string, Part>,
  to: MappingSide,
  recipients: readonly Recipients[],
): Promise<MappingResult> {
  const tables = Object.fromEntries(
    Object.entries(plan.tables).map(([name, hash]) => [name, tableOf(parts[hash] as TablePlan)]),
  );
  const coverage = new Coverage();
  const expression = compileExpression(plan.expression, `Mapping ${plan.name}`, coverage);
  let made: unknown;
  const apply = async (input: unknown, bindings: Record<string, unknown>) => {
    made = expression.evaluate(input, { tables, bindings, form: { schema: plan.targetSchema } });
    return made;
  };
  const validate = plan.targetSchema && schemaValidator(plan.targetSchema);
  const refusal = (partner: string | undefined) => {
    if (validate && !validate(made))
      return `not valid for its document type: ${violationsOf(validate.errors ?? [], made)}`;
    return unwritable(to, made) ?? unsendable(to, recipients, made, partner);
  };
  const tests: TestResult[] = [];
  for (const test of plan.tests) {
    const start = performance.now();
    const failure = await runMappingTest(test, apply, !plan.targetSchema);
    const duration = performance.now() - start;
    const refused = failure === undefined && !test.expectError ? refusal(test.partner) : undefined;
    tests.push({
      name: test.name,
      duration,
      ...(failure !== undefined && { failure }),
      ...(refused !== undefined && { refused }),
    });
  }
  if (tests.length === 0) return result;
  const untaken = coverage
    .untaken()
    .map(({ position, of, way }) => ({ place: place(plan.expression, position), of, way }));
  return { ...result, tests, coverage: { branches: coverage.branches.length, untaken } };
}

const violationsOf = (errors: readonly ErrorObject[], result: unknown): string => {
  const said = errors
    .slice(0, 3)
    .map((error) =>
      error.keyword === 'additionalProperties'
        ? `${error.instancePath}/${error.params.additionalProperty} is not a field of the type`
        : `${error.instancePath || '/'} ${messageOf(error, result)}`,
    );
  return `${said.join('; ')}${errors.length > 3 ? `; and ${errors.length - 3} more` : ''}`;
};

export const failed = (results: readonly MappingResult[]): boolean =>
  results.some(({ error, tests }) => error !== undefined || tests.some(({ failure }) => failure !== undefined));

interface Paint {
  bold(text: string): string;
  dim(text: string): string;
  red(text: string): string;
  green(text: string): string;
  yellow(text: string): string;
}

export function linesOf(results: readonly MappingResult[], paint: Paint): string[] {
  const lines = results.flatMap(({ mapping, file, line, error, tests, coverage }) => [
    `${paint.bold(`Mapping ${mapping}`)} ${paint.dim(`${file}:${line}`)}`,
    ...(error === undefined ? [] : [`  ${paint.red('✗')} ${error}`]),
    ...(error === undefined && tests.length === 0 ? [`  ${paint.yellow('! it has no tests')}`] : []),
    ...tests.flatMap(({ name, duration, failure, refused }) =>
      failure === undefined
        ? [
            `  ${paint.green('✓')} ${name} ${paint.dim(`${duration.toFixed(1)} ms`)}`,
            ...(refused === undefined ? [] : [`    ${paint.yellow('!')} the result is ${refused}`]),
          ]
        : [`  ${paint.red('✗')} ${name}`, `      ${failure}`],
    ),
    ...(coverage && coverage.branches > 0
      ? [
          `  ${paint.dim(`${coverage.branches - coverage.untaken.length} of ${coverage.branches} branches taken`)}`,
          ...coverage.untaken.map((branch) => `    ${paint.yellow('!')} ${untakenText(branch)}`),
        ]
      : []),
  ]);
  const { tests, failures, errors } = counts(results);
  const broken = failures + errors;
  const all = `${counted(tests, 'test')} of ${counted(results.length, 'Mapping')}`;
  const errored = errors > 0 ? `, ${errors} not runnable` : '';
  return [
    ...lines,
    broken === 0 ? paint.green(`${all}: all passed`) : paint.red(`${all}: ${failures} failed${errored}`),
  ];
}

const IN_WORDS: Record<Way, string> = {
  // biome-ignore lint/suspicious/noThenProperty: a way, of no promise
  then: 'is true',
  else: 'is false',
  'right side': 'needs its right side',
  'left side alone': 'is decided by its left side',
  kept: 'keeps something',
  'left out': 'leaves something out',
  called: 'is called',
};
const untakenText = ({ place, of, way }: Untaken): string => `${place}: no test in which ${of} ${IN_WORDS[way]}`;

const counts = (results: readonly MappingResult[]) => ({
  tests: results.reduce((sum, { tests }) => sum + tests.length, 0),
  failures: results.reduce((sum, { tests }) => sum + tests.filter(({ failure }) => failure !== undefined).length, 0),
  errors: results.filter(({ error }) => error !== undefined).length,
});

/** The JSON output: one object per run. */
export const summaryOf = (results: readonly MappingResult[]) => ({
  passed: !failed(results),
  ...counts(results),
  mappings: results,
});

/** One suite per Mapping. A Mapping that cannot be run becomes a suite with one error. */
export function junitOf(results: readonly MappingResult[]): string {
  const suites = results.map(({ mapping, file, error, tests, coverage }) => {
    const failures = tests.filter(({ failure }) => failure !== undefined).length;
    const cases =
      error === undefined
        ? tests.map(({ name, duration, failure }) => {
            const head = `    <testcase classname="${xml(mapping)}" name="${xml(name)}" time="${(duration / 1000).toFixed(6)}"`;
            return failure === undefined ? `${head}/>` : `${head}><failure message="${xml(failure)}"/></testcase>`;
          })
        : [`    <testcase classname="${xml(mapping)}" name="compiles"><error message="${xml(error)}"/></testcase>`];
    const errors = error === undefined ? 0 : 1;
    const attributes = `name="${xml(mapping)}" file="${xml(file)}" tests="${cases.length}" failures="${failures}" errors="${errors}"`;
    return [`  <testsuite ${attributes}>`, ...propertiesOf(coverage), ...cases, '  </testsuite>'].join('\n');
  });
  return ['<?xml version="1.0" encoding="UTF-8"?>', '<testsuites>', ...suites, '</testsuites>', ''].join('\n');
}

/** Coverage as JUnit properties: the number of branches, the number taken, and each untaken branch. */
function propertiesOf(coverage: MappingResult['coverage']): string[] {
  if (!coverage) return [];
  const { branches, untaken } = coverage;
  const property = (name: string, value: string | number) =>
    `      <property name="${name}" value="${xml(String(value))}"/>`;
  return [
    '    <properties>',
    property('coverage.branches', branches),
    property('coverage.taken', branches - untaken.length),
    ...untaken.map((branch) => property('coverage.untaken', untakenText(branch))),
    '    </properties>',
  ];
}

/** Escapes an attribute value, dropping characters that XML does not allow. */
const xml = (text: string): string =>
  text
    // biome-ignore lint/suspicious/noControlCharactersInRegex: those that XML does not allow
    .replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g, '')
    .replace(/[&<>"\n\r\t]/g, (character) => `&#${character.charCodeAt(0)};`);
