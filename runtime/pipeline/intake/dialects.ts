/** The differences between X12 and EDIFACT: senders, envelopes, and inbound and outbound acknowledgments. */
import {
  isAnswered,
  readSyntaxAcknowledgment,
  syntaxAcknowledgment,
  syntaxToAnswer,
} from '../../formats/edifact/acknowledge.ts';
import { type EdifactInterchange, withEdifactEnvelopeErrors } from '../../formats/edifact/decode.ts';
import { kindOf as edifactKind } from '../../formats/edifact/problem.ts';
import type { Interchange } from '../../formats/format.ts';
import { withSegmentErrors } from '../../formats/reporter.ts';
import { functionalAcknowledgment, readAcknowledgments } from '../../formats/x12/acknowledge.ts';
import {
  interchangeAcknowledgment,
  isIdentified,
  isToBeConfirmed,
  readInterchangeAcknowledgment,
} from '../../formats/x12/confirm.ts';
import { withEnvelopeErrors, type X12Interchange } from '../../formats/x12/decode.ts';
import { kindOf as x12Kind } from '../../formats/x12/problem.ts';
import type { IdentifierPlan, PartnerPlan, TermsPlan } from '../../plan.ts';
import type { ToAcknowledge } from './acknowledge.ts';
import type { ReceivedAcknowledgment } from './received-acknowledgments.ts';
import { errorsOf } from './units.ts';

export interface Dialect<I extends Interchange> {
  name: 'X12' | 'EDIFACT';
  /** Whether the identifier matches an interchange's sender. */
  isSender(identifier: IdentifierPlan, sender: Interchange['sender']): boolean;
  /** Applies the partner's policies for errors in counts, control numbers and segments. */
  judge(interchange: I, plan: PartnerPlan): I;
  /** The transaction set or message type that the terms apply to. */
  idOf(terms: TermsPlan): string | undefined;
  /** The types that acknowledge what we sent. They are not business documents and are never acknowledged themselves. */
  acknowledgments: readonly string[];
  answer(interchange: I, plan: PartnerPlan): Pick<ToAcknowledge, 'type' | 'keys' | 'value' | 'syntax'>[];
  /** Reads a decoded acknowledgment: one verdict for each of our control numbers that it mentions. */
  told(value: unknown): Pick<ReceivedAcknowledgment, 'control' | 'verdict' | 'errors'>[];
  /** Reads the acknowledgments that are outside any transaction set (TA1). */
  beside(interchange: I): Pick<ReceivedAcknowledgment, 'type' | 'control' | 'verdict' | 'errors'>[];
}

export const x12: Dialect<X12Interchange> = {
  name: 'X12',
  isSender: (id, { qualifier, value }) =>
    id.scheme === 'X12' && id.value === value && (id.qualifier === undefined || id.qualifier === qualifier),
  judge: (interchange, plan) =>
    plan.x12
      ? withEnvelopeErrors(withSegmentErrors(interchange, plan.x12.segmentErrors, x12Kind), plan.x12.envelopeErrors)
      : interchange,
  idOf: (terms) => terms.x12?.transaction,
  acknowledgments: ['997', '999'],
  answer(interchange, { acknowledgments: { send, x12: transaction, interchange: technical } }) {
    const { control, groups, problems } = interchange;
    const keys = { interchange: [control] };
    const answers: ReturnType<Dialect<X12Interchange>['answer']> = [];
    const functional = send === 'Functional' ? groups.filter(({ functionalId }) => functionalId !== 'FA') : [];
    // Such an error rejects the whole interchange, and a 997 cannot report on anything outside its own group.
    const refused = errorsOf(problems).length > 0;
    const answered = refused ? [] : functional.filter(isIdentified);
    if (isToBeConfirmed(interchange, technical) || answered.length < functional.length)
      answers.push({ type: 'x12-ta1', keys, value: interchangeAcknowledgment(interchange) });
    for (const group of answered)
      answers.push({
        type: `x12-${transaction}`,
        keys: { ...keys, group: [group.control] },
        value: functionalAcknowledgment(group, transaction),
      });
    return answers;
  },
  told(value) {
    return readAcknowledgments(value).map(({ groupControl, status, transactions, errors }) => {
      // Our groups have one transaction set. If the partner lists several, use the group's status.
      const [only, ...more] = transactions;
      const one = only && more.length === 0 ? only : undefined;
      return {
        control: groupControl,
        // Some partners reject a group without rejecting its transaction set.
        verdict: status === 'Rejected' ? 'Rejected' : (one?.status ?? status),
        errors: [...transactions.flatMap((transaction) => transaction.errors), ...errors],
      };
    });
  },
  beside: ({ interchangeAcknowledgments }) =>
    interchangeAcknowledgments.map((segment) => {
      const { control, status, error } = readInterchangeAcknowledgment(segment);
      const verdict = status === 'Rejected' ? 'Rejected' : 'Received';
      return { type: 'x12-ta1', control, verdict, errors: error === undefined ? [] : [error] };
    }),
};

/** In a UNB segment, a GLN has the qualifier 14, which some partners omit. */
export const edifact: Dialect<EdifactInterchange> = {
  name: 'EDIFACT',
  isSender: (id, { qualifier, value }) =>
    id.value === value &&
    (id.scheme === 'GLN'
      ? qualifier === '14' || qualifier === ''
      : id.scheme === 'EDIFACT' && (id.qualifier === undefined || id.qualifier === qualifier)),
  judge: (interchange, plan) =>
    plan.edifact
      ? withEdifactEnvelopeErrors(
          withSegmentErrors(interchange, plan.edifact.segmentErrors, edifactKind),
          plan.edifact.envelopeErrors,
        )
      : interchange,
  idOf: (terms) => terms.edifact?.message,
  acknowledgments: ['CONTRL'],
  answer: (interchange, plan) =>
    plan.edifact && plan.acknowledgments.send === 'Functional' && isAnswered(interchange)
      ? [
          {
            type: 'edifact-contrl',
            keys: { interchange: [interchange.control] },
            value: syntaxAcknowledgment(interchange),
            syntax: syntaxToAnswer(interchange),
          },
        ]
      : [],
  told(value) {
    const read = readSyntaxAcknowledgment(value);
    if (!read) return [];
    const refused = read.messages.some(({ status }) => status === 'Rejected');
    return [
      {
        control: read.control,
        verdict: refused ? 'Rejected' : read.status,
        errors: [...read.messages.flatMap(({ errors }) => errors), ...read.errors],
      },
    ];
  },
  beside: () => [],
};
