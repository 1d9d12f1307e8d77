/** CONTRL: builds the acknowledgment of an inbound interchange, and interprets those we receive. */
import type { Problem } from '../format.ts';
import { trimmed } from '../text.ts';
import { asValue, listOf, textOf, type Value } from '../values.ts';
import type { EdifactGroup, EdifactInterchange, EdifactMessage } from './decode.ts';
import { type EdifactProblem, isLacking, kindOf } from './problem.ts';

/** `Received`: it arrived but has not been checked yet. */
type Status = 'Accepted' | 'AcceptedWithErrors' | 'Rejected' | 'Received';
export interface SyntaxAcknowledgment {
  /** UCI01: control reference of our interchange that is being acknowledged. */
  control: string;
  status: Status;
  /** Messages that the partner lists individually. The others have the status of the interchange. */
  messages: AcknowledgedMessage[];
  /** Interchange-level errors, as readable text. */
  errors: string[];
}
export interface AcknowledgedMessage {
  /** UCM01, UCM0201. */
  control: string;
  id: string;
  status: Status;
  /** Readable errors, one per UCS and UCD. */
  errors: string[];
}

/** UNH02 of the CONTRL that we send up to syntax version 3. */
export const CONTRL = 'CONTRL:D:3:UN';
/** UNH02 of a CONTRL in an interchange of this syntax, such as `UNOC:4`. Version 4 has its own (ISO 9735-4). */
export const contrlIn = (syntax: string): string => (syntax.endsWith(':4') ? 'CONTRL:4:1:UN' : CONTRL);
/**
 * The syntax in which to answer an interchange: its own, which its sender can read and which can hold the references
 * that the CONTRL repeats. Undefined if we cannot write that syntax.
 */
export const syntaxToAnswer = ({ version }: EdifactInterchange): string | undefined =>
  /^UNO[A-LWY]:[1-4]$/.test(version) ? version : undefined;
/** The standard allows up to 999 segments, with 99 elements each. */
const SEGMENTS = 999;
const ELEMENTS = 99;

/** Whether the interchange gets a CONTRL. One that contains only CONTRL messages must never be acknowledged. */
export const isAnswered = ({ groups }: EdifactInterchange): boolean =>
  groups.some(
    ({ transactions, isOnlyContrl }) =>
      !(isOnlyContrl ?? (transactions.length > 0 && transactions.every(({ id }) => id === 'CONTRL'))),
  );

/**
 * Builds a CONTRL value for `encodeEdifact` with the type `CONTRL`. Interchange-level Errors reject the whole
 * interchange (4). Otherwise it is acknowledged (7), and groups and messages with Errors are rejected individually,
 * because CONTRL has no "accepted with errors". If messages may be missing, the whole interchange is also rejected so
 * that the partner resends it, even if the partner's policy accepts the others. Apply the partner's `envelopeErrors`
 * and `segmentErrors` first.
 */
export function syntaxAcknowledgment({ control, unb, groups, problems }: EdifactInterchange): Value {
  const error = refusalIn(problems);
  const UCI: Value = {
    // The reference is mandatory, even when the interchange is rejected for lacking it.
    UCI01: control || '0',
    UCI02: echoed('UCI02', unb[1]),
    UCI03: echoed('UCI03', unb[2]),
    ...verdict('UCI', 4, error),
  };
  if (error) return { UCI };
  const SG1 = groups.filter(({ ung }) => !ung).flatMap(rejectedIn);
  const SG3 = groups.flatMap((group) => answerTo(group) ?? []);
  return {
    UCI,
    ...(SG1.length > 0 && { SG1: SG1.map(({ UCM, segments }) => ({ UCM, ...(segments && { SG2: segments }) })) }),
    ...(SG3.length > 0 && { SG3 }),
  };
}

/**
 * Builds the response for a UNG group, to which its message references are scoped. Undefined if nothing in it is
 * rejected.
 */
function answerTo(group: EdifactGroup): Value | undefined {
  const { control, ung, problems } = group;
  if (!ung) return undefined;
  const error = refusalIn(problems);
  const rejected = error ? [] : rejectedIn(group);
  if (!error && rejected.length === 0) return undefined;
  const parties = { UCF02: echoed('UCF02', ung[1]), UCF03: echoed('UCF03', ung[2]) };
  return {
    UCF: { UCF01: control || '0', ...parties, ...verdict('UCF', 4, error) },
    ...(rejected.length > 0 && {
      SG4: rejected.map(({ UCM, segments }) => ({ UCM, ...(segments && { SG5: segments }) })),
    }),
  };
}

const isError = ({ severity }: Problem): boolean => severity === 'Error';
/**
 * Finds the reason to reject. Missing messages count, because a CONTRL implicitly accepts everything that it does not
 * reject.
 */
const refusalIn = (problems: Problem[]): Problem | undefined => problems.find(isError) ?? problems.find(isLacking);
const codeOf = ({ code }: Problem): string | undefined => kindOf(code)?.syntax;

/** Sender or recipient as they stood in the header. The identification is mandatory, so 0 replaces a missing one. */
const echoed = (key: string, parts: readonly string[] = []): Value => ({
  [`${key}01`]: '0',
  ...Object.fromEntries(parts.map((part, i) => [`${key}0${i + 1}`, trimmed(part)]).filter(([, part]) => part !== '')),
});

/**
 * Builds the last elements of a UCI, UCF or UCM, starting at number `first`: action, error, service segment and
 * element.
 */
function verdict(id: 'UCI' | 'UCF' | 'UCM', first: number, error: Problem | undefined): Value {
  const key = (after: number): string => `${id}0${first + after}`;
  if (!error) return { [key(0)]: '7' };
  const { syntax = '18', tag } = kindOf(error.code) ?? {};
  const element = (error as EdifactProblem).syntax?.element;
  return {
    [key(0)]: '4',
    [key(1)]: syntax,
    ...(tag && { [key(2)]: tag }),
    ...(tag && element && { [key(3)]: { [`${key(3)}01`]: placeIn(element) } }),
  };
}

/** Data element 0098 counts the segment tag as position 1. */
const placeIn = (element: number): string => String(element + 1);

interface Rejected {
  UCM: Value;
  segments?: SegmentNote[];
}
interface SegmentNote {
  UCS: Value;
  UCD?: Value[];
}

const rejectedIn = ({ transactions }: EdifactGroup): Rejected[] =>
  transactions.filter(({ problems }) => problems.some(isError)).map(reject);

function reject({ control, type, problems }: EdifactMessage): Rejected {
  const [id, version, release, agency, association] = type.split(':');
  // The first four and the reference are mandatory, even when the UNH is rejected for lacking them.
  const names = [id || '0', version || '0', release || '0', agency || '0', association];
  const UCM: Value = {
    UCM01: control || '0',
    UCM02: Object.fromEntries(names.map((name, i) => [`UCM020${i + 1}`, name])),
    UCM03: '4',
  };
  const bySegment = new Map<string, SegmentNote>();
  /** The first message-level problem (counts and references). */
  let own: Problem | undefined;
  // Warnings must not crowd out the reasons for the rejection.
  const told = problems.length > SEGMENTS ? problems.filter(isError) : problems;
  // Sort by position: missing segments are only detected at the end.
  const inOrder = (told as EdifactProblem[]).toSorted((a, b) => (a.syntax?.position ?? 0) - (b.syntax?.position ?? 0));
  for (const problem of inOrder) {
    const code = codeOf(problem);
    if (code === undefined) continue;
    if (!problem.syntax || problem.syntax.position === 0) own ??= problem;
    else note(bySegment, code, problem.syntax);
  }
  const segments = [...bySegment.values()].slice(0, SEGMENTS);
  if (own || segments.length === 0) Object.assign(UCM, verdict('UCM', 3, own ?? problems.find(isError)));
  return { UCM, ...(segments.length > 0 && { segments }) };
}

/** Adds one UCS per segment error. Element errors are grouped under a UCS without an error code. */
function note(
  bySegment: Map<string, SegmentNote>,
  code: string,
  { position, element, component }: NonNullable<EdifactProblem['syntax']>,
): void {
  const key = element ? `${position}` : `${position} ${code}`;
  let entry = bySegment.get(key);
  if (!entry) {
    entry = { UCS: { UCS01: String(position), ...(!element && { UCS02: code }) } };
    bySegment.set(key, entry);
  }
  if (!element) return;
  entry.UCD ??= [];
  if (entry.UCD.length >= ELEMENTS) return;
  const UCD02: Value = { UCD0201: placeIn(element) };
  if (component) UCD02.UCD0202 = String(component);
  entry.UCD.push({ UCD01: code, UCD02 });
}

/** Data element 0085. */
const SYNTAX_ERRORS: Record<string, string> = {
  2: 'syntax version or level not supported',
  7: 'we are not the recipient',
  12: 'invalid value',
  13: 'missing',
  14: 'value not supported here',
  15: 'not supported here',
  16: 'too many constituents',
  17: 'no agreement',
  18: 'unspecified error',
  19: 'invalid decimal notation',
  20: 'character not allowed as service character',
  21: 'invalid characters',
  22: 'invalid service characters',
  23: 'unknown interchange sender',
  24: 'too old',
  25: 'test indicator not supported',
  26: 'duplicate',
  27: 'security function not supported',
  28: 'references do not match',
  29: 'control count does not match',
  30: 'groups and messages mixed',
  31: 'more than one message type in a group',
  32: 'lower level empty',
  33: 'occurs outside a message or group',
  34: 'nesting indicator not allowed',
  35: 'segment occurs too often',
  36: 'segment group occurs too often',
  37: 'invalid type of characters',
  38: 'digit before the decimal mark missing',
  39: 'too long',
  40: 'too short',
};
const worded = (code: string): string => SYNTAX_ERRORS[code] ?? `code ${code}`;

/** Reads a decoded CONTRL. Returns undefined if it has no UCI. Unknown action codes count as rejections. */
export function readSyntaxAcknowledgment(value: unknown): SyntaxAcknowledgment | undefined {
  const root = asValue(value);
  const uci = asValue(root.UCI);
  const control = textOf(uci.UCI01);
  if (control === '') return undefined;
  const status = statusOf(textOf(uci.UCI04));
  const groups = listOf(root.SG3);
  // Our interchanges have at most one group.
  const ofGroups = groups.map(({ UCF }) => statusOf(textOf(asValue(UCF).UCF04)));
  const messages = [...listOf(root.SG1), ...groups.flatMap((group) => listOf(group.SG4))].map(readMessage);
  const hasErrors = [...ofGroups, ...messages.map((message) => message.status)].includes('AcceptedWithErrors');
  const judged = ofGroups.includes('Rejected')
    ? 'Rejected'
    : hasErrors && status === 'Accepted'
      ? 'AcceptedWithErrors'
      : status;
  return {
    control,
    status: status === 'Received' ? status : judged,
    messages,
    errors: [...errorsIn(uci, 'UCI'), ...groups.flatMap((group) => errorsIn(asValue(group.UCF), 'UCF'))],
  };
}

/** The actions (0083) that do not reject. 1, 2 and 5 are from syntax version 2, whose CONTRL is still in use. */
const ACTIONS = new Map<string, Status>([
  ['1', 'Accepted'],
  ['2', 'AcceptedWithErrors'],
  ['5', 'Received'],
  ['7', 'Accepted'],
  ['8', 'Received'],
]);
const statusOf = (action: string): Status => ACTIONS.get(action) ?? 'Rejected';

function readMessage(entry: Value): AcknowledgedMessage {
  const ucm = asValue(entry.UCM);
  const errors = errorsIn(ucm, 'UCM');
  for (const segment of listOf(entry.SG2 ?? entry.SG5)) {
    const ucs = asValue(segment.UCS);
    const where = `segment ${textOf(ucs.UCS01)}`;
    if (textOf(ucs.UCS02) !== '') errors.push(`${where}: ${worded(textOf(ucs.UCS02))}`);
    for (const ucd of listOf(segment.UCD)) {
      const { UCD0201, UCD0202 } = asValue(ucd.UCD02);
      // Position 1 is the tag.
      const element = Number(textOf(UCD0201)) > 1 ? `, element ${Number(textOf(UCD0201)) - 1}` : '';
      const component = textOf(UCD0202) === '' ? '' : `, component ${textOf(UCD0202)}`;
      errors.push(`${where}${element}${component}: ${worded(textOf(ucd.UCD01))}`);
    }
  }
  return {
    control: textOf(ucm.UCM01),
    id: textOf(asValue(ucm.UCM02).UCM0201),
    status: statusOf(textOf(ucm.UCM03)),
    errors,
  };
}

/** Describes the error in a UCI, UCF or UCM, including the service segment that it names, if any. */
function errorsIn(segment: Value, id: string): string[] {
  const [code, where] = id === 'UCM' ? ['UCM04', 'UCM05'] : id === 'UCI' ? ['UCI05', 'UCI06'] : ['UCF05', 'UCF06'];
  const error = textOf(segment[code]);
  const place = textOf(segment[where]);
  return error === '' ? [] : [`${place === '' ? '' : `${place}: `}${worded(error)}`];
}
