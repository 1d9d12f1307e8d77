import { expect, it } from 'vitest';
import { compileExpression } from '../../mapping/compile.ts';
import type { CompiledType } from '../plan/compiled.ts';
import { schemaValidator } from '../plan/schema.ts';
import { checkKeys, checkRules, checkSchema, type Identified, identify } from './check.ts';

const expression = (text: string) => compileExpression(text, 'test');
const type = (rule: { when: string; each?: string }): CompiledType =>
  ({
    plan: { name: 'order-v1', type: 'order.v1' },
    keys: [],
    revision: { key: expression('number') },
    rules: [
      {
        plan: { name: 'Positive', severity: 'Warn', ...(rule.each && { each: rule.each }), field: 'quantity' },
        when: expression(rule.when),
        message: expression('"not positive"'),
      },
    ],
    tables: {},
  }) as unknown as CompiledType;
const body = { number: 'PO-1', orders: [{ lines: [{ quantity: 1 }] }, { lines: [{ quantity: 2 }, { quantity: 0 }] }] };

it.each([
  [{ when: 'quantity <= 0', each: '/orders/lines' }, ['/orders/1/lines/1/quantity']],
  [{ when: 'orders.lines[quantity <= 0]' }, ['/quantity']],
  [{ when: 'orders.lines[quantity < 0]' }, []],
])('%j is violated at %j', async (rule, places) => {
  const { warnings } = await checkRules(type(rule), body, {});
  expect(warnings.map(({ place }) => place?.path)).toEqual(places);
});

it('refuses a document without the key of its revisions, which would pass for a revision of all others without', () => {
  expect(identify(type({ when: 'false' }), body).revision).toMatchObject({ key: 'PO-1' });
  expect(() => identify(type({ when: 'false' }), { orders: [] })).toThrow('revision.keyExpression returned no value');
});

it('says how a date is written, not what the format is called', () => {
  const validate = schemaValidator({ properties: { date: { type: 'string', format: 'date' } } });
  expect(() => checkSchema({ ...type({ when: 'false' }), validate }, { date: '20261124' })).toThrow(
    '/date: must be a date such as 2026-11-24',
  );
});

it('says what may stand there, and what does', () => {
  const properties = { warehouse: { enum: ['BER1', 'HAM1'] }, number: { type: 'string' } };
  const validate = schemaValidator({ type: 'object', properties });
  const said = (body: unknown) => () => checkSchema({ ...type({ when: 'false' }), validate }, body);
  expect(said({ warehouse: 'BER' })).toThrow('/warehouse: must be one of "BER1", "HAM1"');
  expect(said({ number: ['PO-1', 'PO-1'] })).toThrow('/number: must be string, not a list');
  expect(said({ number: 1.5 })).toThrow('/number: must be string, not a number with decimals');
  expect(said([])).toThrow('order.v1 /: must be object, not a list');
});

it('a document needs the key of one of its processes, unless it takes another back', () => {
  const keys = ['order', 'contract'].map((name) => ({ name, expression: `${name}Number` }));
  const invoice = { plan: { type: 'invoice.v1', keys } } as CompiledType;
  const check =
    (keys: Identified['keys'], action = '', needed = ['order', 'contract']) =>
    () =>
      checkKeys(invoice, { keys, revision: { action } } as Identified, {
        'invoice.v1': needed.map((key) => ({ key, process: `${key}s` })),
      });
  expect(check({})).toThrow('has no order (orderNumber), so it belongs to no transaction of BusinessProcess orders');
  expect(check({ order: [''], invoice: ['I-1'] }, 'Replace')).toThrow('has no order');
  expect(check({ contract: ['C-1'] })).not.toThrow();
  expect(check({}, 'Cancel')).not.toThrow();
  expect(check({}, '', ['ofALaterVersion'])).not.toThrow();
});
