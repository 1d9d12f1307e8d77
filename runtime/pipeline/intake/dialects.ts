/** What X12 and EDIFACT do not share: senders, envelopes, and acknowledgments, ours and those of partners. */
import { isAnswered, readSyntaxAcknowledgment, syntaxAcknowledgment } from '../../formats/edifact/acknowledge.ts';
import { type EdifactInterchange, withEdifactEnvelopeErrors } from '../../formats/edifact/decode.ts';
import { kindOf as edifactKind } from '../../formats/edifact/problem.ts';
import type { Interchange } from '../../formats/format.ts';
import { withSegmentErrors } from '../../formats/reporter.ts';
import { functionalAcknowledgment, readAcknowledgments } from '../../formats/x12/acknowledge.ts';
import {
  interchangeAcknowledgment,
  isToBeConfirmed,
  readInterchangeAcknowledgment,
} from '../../formats/x12/confirm.ts';
import { withEnvelopeErrors, type X12Interchange } from '../../formats/x12/decode.ts';
import { kindOf as x12Kind } from '../../formats/x12/problem.ts';
import type { IdentifierPlan, PartnerPlan, TermsPlan } from '../../plan.ts';
import type { ToAcknowledge } from './acknowledge.ts';
import { isOfGroup } from './file-end.ts';
import type { ReceivedAcknowledgment } from './received-acknowledgments.ts';
import { errorsOf } from './units.ts';

export interface Dialect<I extends Interchange> {
  name: 'X12' | 'EDIFACT';
  /** Whether the identifier is the sender of an interchange. */
  isSender(identifier: IdentifierPlan, sender: Interchange['sender']): boolean;
  /** With the partner's policies for counts, control numbers and segments. */
  judge(interchange: I, plan: PartnerPlan): I;
  /** The transaction or message that terms are about. */
  idOf(terms: TermsPlan): string | undefined;
  /** Acknowledgments answer what we sent: they are no business documents, and are never acknowledged themselves. */
  acknowledgments: readonly string[];
  answer(interchange: I, plan: PartnerPlan): Pick<ToAcknowledge, 'type' | 'keys' | 'value'>[];
  /** What the value of an acknowledgment says, of each thing of ours that it names. */
  told(value: unknown): Pick<ReceivedAcknowledgment, 'control' | 'verdict' | 'errors'>[];
  /** Acknowledgments that stand beside the transactions. */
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
    // All of it was refused then, and a 997 knows nothing of what is around its own group.
    const refused = errorsOf(problems).some((problem) => !isOfGroup(problem) || groups.length > 1);
    if (isToBeConfirmed(interchange, technical) || (refused && functional.length > 0))
      answers.push({ type: 'x12-ta1', keys, value: interchangeAcknowledgment(interchange) });
    for (const group of refused ? [] : functional)
      answers.push({
        type: `x12-${transaction}`,
        keys: { ...keys, group: [group.control] },
        value: functionalAcknowledgment(group, transaction),
      });
    return answers;
  },
  told(value) {
    return readAcknowledgments(value).map(({ groupControl, status, transactions, errors }) => {
      // What we send has one transaction; where the partner names several, the group's word counts.
      const [only, ...more] = transactions;
      const one = only && more.length === 0 ? only : undefined;
      return {
        control: groupControl,
        // Some refuse a group whose transaction they had nothing against.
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

/** A GLN stands in a UNB with the qualifier 14; some partners leave it out. */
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
