/** Encodes documents as X12: envelopes, control numbers and counts. Pure: the time is passed in. */
import { type Encoding, encoded } from '../bytes.ts';
import { stampOf } from '../edi/digits.ts';
import { Page, type Signs, signsOf } from '../edi/page.ts';
import type { Rules } from '../edi/shapes.ts';
import type { Problem } from '../format.ts';
import { charactersOf } from '../values.ts';
import { writingRules } from './element.ts';
import type { Delimiters } from './scan.ts';
import { schemaFor } from './schema/index.ts';
import type { ElementDef } from './schema/schema.ts';
import { TransactionWriter } from './write.ts';

export interface Envelope {
  sender: { qualifier: string; value: string };
  receiver: { qualifier: string; value: string };
  usage: 'Production' | 'Test';
  /** GS08, e.g. `004010`. ISA12 is its first five digits. */
  version: string;
  /** ISA13. */
  control: number;
  /** GS06 of the first group; further groups count up. */
  groupControl: number;
  /** Written in UTC. Without it, `isa` and `gs` must supply the dates and times. */
  at: Date | undefined;
  delimiters: Delimiters;
  /** Default UTF-8. */
  encoding?: Encoding;
  /** GS02 and GS03; default the values of ISA06 and ISA08. */
  groupSender?: string;
  groupReceiver?: string;
  /** ISA14: ask for a TA1. */
  acknowledgmentRequested?: boolean;
  /**
   * Partner-specific overrides for ISA01 … ISA04, ISA09, ISA10, ISA11 (if there is no repetition separator), ISA12,
   * ISA14 and ISA15.
   */
  isa?: Readonly<Record<string, string>>;
  /** Overrides for GS04, GS05, GS07 and GS06 (to add leading zeros). */
  gs?: Readonly<Record<string, string>>;
}
/** A separate GS that starts at a given transaction. Sender, receiver and version default to the envelope's. */
export interface OutgoingGroup {
  control: number;
  sender?: string;
  receiver?: string;
  version?: string;
  gs?: Readonly<Record<string, string>>;
}
/** `control` is ST02; default 0001, 0002 … within the group. `functionalId` is needed only for transactions that no table describes. */
export interface OutgoingTransaction {
  id: string;
  control?: string;
  functionalId?: string;
  /** Forces a new group, even if the previous transaction has the same functional ID. */
  group?: OutgoingGroup;
  value: unknown;
}
export interface Encoded {
  text: string;
  /** The text in the encoding of the envelope. */
  bytes: Buffer;
  /**
   * An Error means that the text must not be sent. Warnings mark data that was altered (a delimiter replaced by a
   * space), or that violates the table but was written anyway. `place.path` is the transaction's index followed by the
   * JSON pointer into its value: `/0/PO1Loop/2/PO1`.
   */
  problems: Problem[];
}

export const defaultDelimiters: Delimiters = { element: '*', segment: '~', component: '>', repetition: '^' };

/**
 * Encodes one interchange. TA1 segments (`TA101` … `TA105`) precede the groups. Consecutive transactions with the same
 * functional ID (`PO`, `SH` …) share a GS. Never throws, whatever the values.
 */
export function encodeX12(
  envelope: Envelope,
  transactions: OutgoingTransaction[],
  interchangeAcknowledgments: readonly Record<string, string>[] = [],
): Encoded {
  const problems: Problem[] = [];
  const fail = (message: string): void => {
    problems.push({ code: 'x12.Envelope', severity: 'Error', message, place: {} });
  };
  const { delimiters, signs, rules, faults } = separatorsOf(envelope);
  if (envelope.version >= '004020' && delimiters.repetition === '' && !envelope.isa?.ISA11)
    fail(`version ${envelope.version} needs a repetition separator`);
  for (const fault of faults) fail(fault);
  const schema = schemaFor(envelope.version);
  const stamp = envelope.at ? stampOf(envelope.at) : '';
  const page = new Page(signs, rules);
  page.put(isa(envelope, delimiters, faults.length === 0, stamp, fail), ISA_WIDTHS);

  for (const acknowledged of interchangeAcknowledgments)
    page.put(['TA1', ...TA1_KEYS.map((key) => acknowledged[key] ?? '')]);
  let groups = 0;
  let inGroup = 0;
  let functionalId: string | undefined;
  let groupControl = '';
  const closeGroup = (): void => {
    if (functionalId !== undefined) page.put(['GE', String(inGroup), groupControl]);
  };
  for (const [index, transaction] of transactions.entries()) {
    const definition = schema.transaction(transaction.id);
    const group = definition?.functionalId ?? transaction.functionalId ?? '';
    if (!/^[A-Z0-9]{2}$/.test(group)) fail(`no functional group (GS01) is known for the transaction ${transaction.id}`);
    if (group !== functionalId || transaction.group) {
      closeGroup();
      const number = transaction.group?.control ?? envelope.groupControl + groups;
      groupControl =
        (transaction.group ? transaction.group.gs : groups === 0 ? envelope.gs : {})?.GS06 ?? String(number);
      page.put(gs(envelope, delimiters, group, transaction.group, groupControl, stamp, fail));
      functionalId = group;
      groups++;
      inGroup = 0;
    }
    inGroup++;
    const control = transaction.control ?? String(inGroup).padStart(4, '0');
    const writer = new TransactionWriter(page, problems, schema, delimiters);
    writer.write(transaction.id, control, definition, transaction.value, {
      from: undefined,
      key: String(index),
      index: -1,
    });
  }
  closeGroup();
  if (groups === 0 && interchangeAcknowledgments.length === 0) fail('there is no transaction to send');
  page.put(['IEA', String(groups), pad(envelope.control)]);
  const text = page.end();
  const { encoding = 'UTF-8' } = envelope;
  const { bytes, lost } = encoded(text, encoding);
  if (lost.length > 0) {
    const message = `${encoding} cannot hold ${JSON.stringify(lost.slice(0, 10).join(''))}`;
    problems.push({ code: 'x12.InvalidCharacter', severity: 'Error', message, place: {} });
  }
  return { text, bytes, problems };
}

/** Padded widths of the ISA's ID and elements. 0 for those that already have the right width. */
const ISA_WIDTHS = [3, 2, 10, 2, 10, 0, 15, 0, 15, 0, 0, 1, 5, 0, 1, 1, 0];
const TA1_KEYS = ['TA101', 'TA102', 'TA103', 'TA104', 'TA105'];
const pad = (control: number): string => String(control).padStart(9, '0');

interface Separators {
  /** As requested. */
  asked: Delimiters;
  repeats: boolean;
  /** As written: without a repetition separator if the version has none. */
  delimiters: Delimiters;
  signs: Signs;
  rules: Rules<ElementDef>;
  faults: string[];
}
/** Caches the last separators, because nearly all partners use the same ones. */
let last: Separators | undefined;

function separatorsOf({ delimiters, version }: Envelope): Separators {
  const { element, segment, component, repetition } = delimiters;
  const repeats = version >= '004020';
  const asked = last?.asked;
  const isLast =
    asked?.element === element &&
    asked.segment === segment &&
    asked.component === component &&
    asked.repetition === repetition &&
    last?.repeats === repeats;
  if (!isLast) last = checked({ element, segment, component, repetition }, repeats);
  return last!;
}

/** Validates the delimiters: distinct single characters that are not letters, digits or spaces. */
function checked(asked: Delimiters, repeats: boolean): Separators {
  const { element, segment, component } = asked;
  const repetition = repeats ? asked.repetition : '';
  const used = [element, segment.slice(0, 1), component, ...(repetition ? [repetition] : [])];
  const faults: string[] = [];
  if (used.some((char) => char.length !== 1 || /[A-Za-z0-9 ]/.test(char)))
    faults.push(`delimiters must be single characters other than letters, digits and spaces: ${JSON.stringify(used)}`);
  if (new Set(used).size !== used.length)
    faults.push(`delimiters must differ from each other: ${JSON.stringify(used)}`);
  if (/[^\r\n]/.test(segment.slice(1))) faults.push('only line breaks may follow the segment terminator');
  const special = charactersOf(element + segment[0] + component + repetition, true);
  const signs = signsOf([element, component, ''], segment, special, faults.length === 0);
  const rules = component < ' ' ? rulesOfControl : writingRules;
  return { asked, repeats, delimiters: { element, segment, component, repetition }, signs, rules, faults };
}
/** If the component separator is a control character, composites take the slow path, which reports that character. */
const rulesOfControl: Rules<ElementDef> = { ...writingRules, checkOf: () => () => false };

function isa(
  envelope: Envelope,
  delimiters: Delimiters,
  areSound: boolean,
  stamp: string,
  fail: (message: string) => void,
): string[] {
  const { sender, receiver, control } = envelope;
  const party = (name: string, { qualifier, value }: { qualifier: string; value: string }): string => {
    if (!/^[A-Z0-9]{2}$/.test(qualifier))
      fail(`the ${name}'s qualifier ${JSON.stringify(qualifier)} is not two capital letters or digits`);
    if (value.trim() === '' || value.length > 15 || hasDelimiter(value, delimiters))
      fail(`the ${name} ${JSON.stringify(value)} is not 1 to 15 characters without delimiters`);
    return value;
  };
  if (!Number.isSafeInteger(control) || control < 0 || control > 999_999_999)
    fail(`the interchange control number ${control} must have nine digits`);
  const isVersion = /^\d{6}/.test(envelope.version);
  if (!isVersion) fail(`the version ${JSON.stringify(envelope.version)} does not begin with six digits`);
  const given = (key: string, usual: string, width: number): string => {
    const own = envelope.isa?.[key];
    // Default values never contain a delimiter.
    if (own === undefined && areSound && isVersion) return usual;
    const value = own ?? usual;
    if (value.length > width || hasDelimiter(value, delimiters))
      fail(`${key} ${JSON.stringify(value)} is not ${width} characters without delimiters`);
    return value;
  };
  return [
    'ISA',
    given('ISA01', '00', 2),
    given('ISA02', '', 10),
    given('ISA03', '00', 2),
    given('ISA04', '', 10),
    sender.qualifier,
    party('sender', sender),
    receiver.qualifier,
    party('receiver', receiver),
    given('ISA09', stamp.slice(2, 8), 6).padEnd(6),
    given('ISA10', stamp.slice(8, 12), 4).padEnd(4),
    delimiters.repetition || given('ISA11', 'U', 1),
    given('ISA12', envelope.version.slice(0, 5), 5),
    pad(control),
    given('ISA14', envelope.acknowledgmentRequested ? '1' : '0', 1),
    given('ISA15', envelope.usage === 'Production' ? 'P' : 'T', 1),
    delimiters.component,
  ];
}

function gs(
  envelope: Envelope,
  delimiters: Delimiters,
  functionalId: string,
  group: OutgoingGroup | undefined,
  control: string,
  stamp: string,
  fail: (message: string) => void,
): string[] {
  const sender = group?.sender ?? envelope.groupSender ?? envelope.sender.value;
  const receiver = group?.receiver ?? envelope.groupReceiver ?? envelope.receiver.value;
  const version = group?.version ?? envelope.version;
  const { GS04, GS05, GS07 } = (group ? group.gs : envelope.gs) ?? {};
  for (const code of [sender, receiver]) {
    if (code.length < 2 || code.length > 15 || hasDelimiter(code, delimiters))
      fail(`the application code ${JSON.stringify(code)} (GS02, GS03) is not 2 to 15 characters`);
  }
  if (!/^\d{1,9}$/.test(control)) fail(`the group control number ${control} is not one to nine digits`);
  for (const value of [GS04, GS05, GS07]) {
    if (value !== undefined && hasDelimiter(value, delimiters))
      fail(`GS04, GS05 and GS07 must not contain delimiters: ${JSON.stringify(value)}`);
  }
  if (stamp === '' && (GS04 === undefined || GS05 === undefined))
    fail(`the group ${control} has no date and time: give its GS04 and GS05, or the time of the interchange`);
  const date = version < '004010' ? stamp.slice(2, 8) : stamp.slice(0, 8);
  const time = GS05 ?? stamp.slice(8, 12);
  return ['GS', functionalId, sender, receiver, GS04 ?? date, time, control, GS07 ?? 'X', version];
}

function hasDelimiter(value: string, { element, segment, component, repetition }: Delimiters): boolean {
  return (
    value.includes(element) ||
    value.includes(segment[0]!) ||
    value.includes(component) ||
    (repetition !== '' && value.includes(repetition))
  );
}
