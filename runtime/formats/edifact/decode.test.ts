import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { mutate, randomOf } from '../x12/testdata/mutate.ts';
import { decodeEdifact } from './decode.ts';
import { allCodes, decodeText, wrap } from './testdata/build.ts';

const orders = readFileSync(new URL('testdata/orders-d96a.edi', import.meta.url), 'utf8');
const decode = decodeText;
const codes = allCodes;
const small = (body = "BGM+220+1'DTM+137:20261120:102'UNS+S'", count = 5) =>
  `UNB+UNOA:1+A+B+261120:0615+7'UNH+1+ORDERS:D:96A:UN'${body}UNT+${count}+1'UNZ+1+7'`;

describe('decodeEdifact', () => {
  it('reads envelopes, messages and release characters', () => {
    const decoded = decode(orders);
    expect(codes(decoded)).toEqual([]);
    const [interchange] = decoded.interchanges;
    expect(interchange).toMatchObject({
      control: '412',
      sender: { qualifier: '14', value: '4012345000009' },
      receiver: { qualifier: '14', value: '4098765000005' },
      usage: 'Test',
      version: 'UNOC:3',
    });
    const messages = interchange!.groups[0]!.transactions;
    expect(messages.map(({ id, type, control, index }) => [id, type, control, index])).toEqual([
      ['ORDERS', 'ORDERS:D:96A:UN:EAN008', '1', 0],
      ['ORDERS', 'ORDERS:D:96A:UN:EAN008', '2', 1],
    ]);
    expect(messages[0]!.value).toMatchObject({
      BGM: { BGM01: { BGM0101: '220' }, BGM02: 'PO-1001', BGM03: '9' },
      FTX: [{ FTX01: 'DEL', FTX04: { FTX0401: 'Deliver to dock 4 only: ring twice + wait' } }],
      SG2: [{}, { NAD: { NAD01: 'SU', NAD04: { NAD0401: "O'Brien & Sons", NAD0402: 'Unit 7' } } }],
    });
  });

  it('takes the defaults without a UNA, other characters with one, and each interchange its own', () => {
    const odd = `UNA|*,! ~${small().replaceAll(':', '|').replaceAll('+', '*').replaceAll("'", '~')}`;
    const decoded = decode(`${small()}\n${odd}\r\n${orders}`);
    expect(codes(decoded)).toEqual([]);
    expect(decoded.interchanges.map(({ groups }) => groups[0]!.transactions[0]!.type)).toEqual([
      'ORDERS:D:96A:UN',
      'ORDERS:D:96A:UN',
      'ORDERS:D:96A:UN:EAN008',
    ]);
    expect(decoded.interchanges[1]!.characters).toMatchObject({ component: '|', element: '*', segment: '~' });
  });

  it.each([
    ['   ', 'ElementTooShort', 'Warning'],
    ['  :TE', 'ElementTooShort', 'Warning'],
    ['', 'ElementMissing', 'Error'],
  ])('a mandatory composite of "%s" is %s, as %s', (composite, code, severity) => {
    const segments = ['BGM+220+1', 'DTM+137:20261120:102', 'NAD+BY+1::9', 'CTA+OC', `COM+${composite}`, 'UNS+S'];
    const [message] = decode(wrap('ORDERS:D:96A:UN', segments)).interchanges[0]!.groups[0]!.transactions;
    expect(message!.problems).toMatchObject([{ code: `edifact.${code}`, severity, place: { segmentId: 'COM' } }]);
  });

  it.each(["UNA:+.?'\n", "UNA:+.?'"])('reads a UNA without its blank, and says so: %j', (una) => {
    const decoded = decode(una + small());
    expect(codes(decoded)).toEqual(['ServiceCharacters']);
    expect(decoded.interchanges[0]!.characters).toEqual(decode(`UNA:+.? '${small()}`).interchanges[0]!.characters);
  });

  it('does not throw on a UNA that contains a character beyond U+FFFF', () => {
    const decoded = decode(`UNA:+.😀'${small().replace('UNOA:1', 'UNOY:3')}`);
    expect(decoded.interchanges).toMatchObject([{ control: '7' }]);
  });

  it('says where the number of lines is not that of its CNT', () => {
    const notice = (count: number) =>
      decode(wrap('DESADV:D:96A:UN', ['BGM+351+1', 'CPS+1', 'LIN+1', 'CPS+2', 'LIN+2', 'CNT+1:9', `CNT+2:${count}`]))
        .interchanges[0]!.groups[0]!.transactions[0]!.problems;
    expect(notice(2)).toEqual([]);
    expect(notice(3)).toMatchObject([
      { code: 'edifact.CNT', severity: 'Warning', place: { segment: 9, segmentId: 'CNT', element: 1 } },
    ]);
  });

  it('reads wrapped files', () => {
    const flat = orders.replaceAll('\n', '');
    const value = (text: string) =>
      JSON.stringify(decode(text).interchanges[0]!.groups[0]!.transactions.map((message) => message.value));
    expect(value(flat.replaceAll(/.{70}/g, '$&\r\n'))).toBe(value(orders));
  });

  it('reads lines without terminators, and says so', () => {
    const lines = orders.slice(orders.indexOf('UNB'));
    const bare = decode(lines.replaceAll(/(?<!\?)'$/gm, ''));
    expect(codes(bare)).toEqual(['LastTerminator', 'TerminatorMissing']);
    const one = decode(lines.replace(/(BGM.*)'/, '$1'));
    expect(codes(one)).toEqual(['TerminatorMissing']);
    const value = ({ interchanges }: typeof bare) =>
      JSON.stringify(interchanges[0]!.groups[0]!.transactions.map((message) => message.value));
    expect(value(bare)).toBe(value(decode(lines)));
    expect(value(one)).toBe(value(decode(lines)));
  });

  it.each([
    ['’', '+', ':'],
    ['~', '|', '^'],
  ])('takes the separators %s %s %s from the UNB where no UNA says them', (segment, element, component) => {
    const text = small().replaceAll("'", segment).replaceAll('+', element).replaceAll(':', component);
    const decoded = decode(text);
    expect(codes(decoded).filter((code) => code !== 'Encoding')).toEqual(['ServiceCharacters']);
    expect(decoded.interchanges[0]!.groups[0]!.transactions[0]).toMatchObject({
      type: 'ORDERS:D:96A:UN',
      value: { BGM: { BGM02: '1' } },
    });
  });

  it('says why a text goes on as a segment', () => {
    const [problem] = decode(small("BGM+220+1'DTM+137:20261120:102'FTX+AAI+++O'Neill'UNS+S'", 7)).interchanges[0]!
      .groups[0]!.transactions[0]!.problems;
    expect(problem!.message).toBe(
      `"Neill" is not a known segment: if a text value before it contains a ', that must be escaped as ?'`,
    );
  });

  it('reads groups', () => {
    const text = small().replace('UNH', "UNG+ORDERS+A+B+261120:0615+5+UN+D:96A'UNH").replace('UNZ', "UNE+1+5'UNZ");
    const decoded = decode(text);
    expect(codes(decoded)).toEqual([]);
    // Each counts its messages from 1.
    expect(codes(decode(text.replace(/UNG.*UNE[^']*'/, '$&$&').replace('UNZ+1', 'UNZ+2')))).toEqual([]);
    expect(decoded.interchanges[0]!.groups).toMatchObject([
      { functionalId: 'ORDERS', control: '5', version: 'D:96A', transactions: [{ id: 'ORDERS' }] },
    ]);
  });

  it.each<[string[], string, object?]>([
    [['NotEdifact'], 'ISA*00*'],
    [['NotEdifact'], ''],
    [['Truncated'], "UNA:+.? '"],
    [['TooLarge'], small(), { maxBytes: 10 }],
    [
      ['TooLarge', 'Truncated', 'MandatorySegmentMissing', 'MandatorySegmentMissing', 'TransactionTrailerMissing'],
      small(),
      { maxSegments: 3 },
    ],
    [
      ['Truncated', 'Truncated', 'MandatorySegmentMissing', 'MandatorySegmentMissing', 'TransactionTrailerMissing'],
      small().slice(0, 60),
    ],
    [['Truncated'], small().replace(/UNZ.*/, '')],
    [['LastTerminator'], small().replace(/'\n?$/, '')],
    [['Truncated'], small().replace(/UNZ.*/, '') + small()],
    [['Truncated'], `${small().replace(/UNZ.*/, '')}UNA:+,? '${small()}`],
    [['TrailingBytes'], `${small()}EOF`],
    [['StrayTransactions'], `${small()}UNH+1+ORDERS:D:96A:UN'BGM+220+1'`],
    [['EmptySegment'], small().replace('UNH', "'UNH").replace('UNT', "''UNT")],
    [['UnexpectedSegment'], small().replace('UNH', "BGM+1'UNH")],
    [['UnexpectedSegment'], small().replace('UNZ', "UNE+1+1'UNZ")],
    [['NoDate'], small("BGM+220+1'DTM+137:20261120:102'DTM+2:00000000:102'UNS+S'", 6)],
    [['NoDate'], small("BGM+220+1'DTM+137:20261120:102'DTM+2:00000000'UNS+S'", 6)],
    [['DateForm'], small("BGM+220+1'DTM+137:20261120:203'DTM+2:0:805'UNS+S'", 6)],
    [['NumberForm'], small("BGM+220+1'DTM+137:202611202400:203'LIN+1'QTY+21:5-'UNS+S'", 7)],
    [['UNB05', 'UNZ02'], small().replace('0615+7', '0615')],
    [['UNH02'], small().replace('ORDERS:D:96A:UN', '')],
    [['UNH01', 'UNT02'], small().replace('UNH+1', 'UNH+')],
    [['UNT01'], small(undefined, 6)],
    [['UNT02'], small().replace('UNT+5+1', 'UNT+5+2')],
    [['UNZ01'], small().replace('UNZ+1', 'UNZ+2')],
    [['UNZ02'], small().replace('UNZ+1+7', 'UNZ+1+8')],
    [['TransactionTrailerMissing'], small().replace(/UNT[^']*'/, '')],
    [['GroupTrailerMissing'], small().replace('UNH', "UNG+ORDERS+A+B+261120:0615+5+UN+D:96A'UNH")],
    [
      ['UNE01', 'UNE02'],
      small().replace('UNH', "UNG+ORDERS+A+B+261120:0615+5+UN+D:96A'UNH").replace('UNZ', "UNE+2+6'UNZ"),
    ],
  ])('%j', (want, text, options) => expect(codes(decode(text, options))).toEqual(want));

  it('places: line, segment and byte', () => {
    const text = orders.replace('UNT+16+1', 'UNT+15+1').replace('Sons', 'S\u00f6hne');
    const [problem] = decode(text).interchanges[0]!.groups[0]!.transactions[0]!.problems;
    expect(problem).toMatchObject({ code: 'edifact.UNT01', place: { line: 18, segment: 17, segmentId: 'UNT' } });
    expect(Buffer.from(text).subarray(problem!.place.byte).toString().startsWith('UNT+15')).toBe(true);
  });

  it('any bytes and damaged files give values or problems', () => {
    const random = randomOf(7);
    for (let run = 0; run < 2000; run++) {
      const decoded = decodeEdifact(mutate(Buffer.from(orders), random));
      expect(decoded.interchanges.length + decoded.problems.length).toBeGreaterThan(0);
    }
    fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 300 }),
        (bytes) => void decodeEdifact(Buffer.concat([Buffer.from('UNB+'), bytes])),
      ),
    );
  });

  it('a reference that came before is a duplicate; counts follow the policy of the partner', () => {
    const second = "UNH+1+PRODAT:D:96A:UN'UNT+2+1'";
    const two = small().replace('UNZ+1', `${second}UNZ+2`);
    expect(codes(decode(two))).toEqual(['UnknownMessage']);
    expect(codes(decode(two.replace('UNZ+2', `${second}UNZ+3`)))).toContain('DuplicateReference');
    const severities = (envelopeErrors: 'Reject' | 'Warn' | 'Accept') =>
      decode(small(undefined, 9), { envelopeErrors }).interchanges[0]!.groups[0]!.transactions[0]!.problems.map(
        ({ severity }) => severity,
      );
    expect([severities('Reject'), severities('Warn'), severities('Accept')]).toEqual([['Error'], ['Warning'], []]);
  });
});

describe('character sets', () => {
  const name = (syntax: string, bytes: Buffer) => {
    const [before, after] = wrap(
      'ORDERS:D:96A:UN',
      ['BGM+220+1', 'DTM+137:20261120:102', 'FTX+AAI+++|', 'UNS+S'],
      syntax,
    ).split('|');
    const decoded = decodeEdifact(Buffer.concat([Buffer.from(before!), bytes, Buffer.from(after!)]));
    const { FTX } = decoded.interchanges[0]!.groups[0]!.transactions[0]!.value as {
      FTX: [{ FTX04: { FTX0401: string } }];
    };
    return [FTX[0].FTX04.FTX0401, ...codes(decoded)];
  };
  it.each<[string, number[], string[]]>([
    ['UNOA:3', [0xe9], ['é']],
    ['UNOC:3', [0xe9], ['é']],
    ['UNOC:3', [0x80, 0x20, 0x8c, 0x92, 0x81], ['€ Œ’\x81']],
    ['UNOC:3', [...Buffer.from('K\x94ln \x8e', 'latin1')], ['Köln Ä', 'Encoding']],
    ['UNOK:3', [0xdd, 0xfe], ['İş']],
    ['UNOL:3', [0xa4], ['€']],
    ['UNOD:3', [0xb3], ['ł']],
    ['UNOE:3', [0xd6], ['ж']],
    ['UNOF:3', [0xf9], ['ω']],
    ['UNOY:4', [...Buffer.from('東')], ['東']],
    ['UNOW:4', [...Buffer.from('ж')], ['ж']],
    ['UNOC:3', [...Buffer.from('é')], ['é', 'Encoding']],
    ['UNOY:4', [0xe9], ['é', 'Encoding']],
    ['UNOX:4', [0xe9], ['é', 'Encoding']],
  ])('%s', (syntax, bytes, want) => expect(name(syntax, Buffer.from(bytes))).toEqual(want));
});

describe('interchanges of several character sets in one file', () => {
  const one = (syntax: string, name: string) =>
    wrap('ORDERS:D:96A:UN', [`BGM+220+${name}`, 'DTM+137:20261120:102', 'UNS+S'], syntax);

  it('are each read by their own', () => {
    const polish = one('UNOD:3', '\xa3\xf3d\xbc');
    const file = [
      one('UNOC:3', 'M\xfcller'),
      `UNA:+.? '${polish}`,
      one('UNOY:4', 'M\xc3\xbcller'),
      polish.replace('UNOD', 'UN\r\nOD'),
    ];
    const decoded = decodeEdifact(Buffer.from(file.join(''), 'latin1'));
    expect(codes(decoded)).toEqual([]);
    expect(decoded.interchanges.map(({ groups }) => JSON.stringify(groups[0]!.transactions[0]!.value))).toEqual(
      ['Müller', 'Łódź', 'Müller', 'Łódź'].map((name) => expect.stringContaining(name)),
    );
  });

  it('of UNOX are refused where they have escapes', () => {
    const { interchanges } = decode(one('UNOX:4', 'plain') + one('UNOX:4', '\x1b$B;3ED\x1b(B'));
    expect(interchanges.map(({ problems }) => problems)).toMatchObject([
      [],
      [{ code: 'edifact.CodeExtension', severity: 'Error', message: expect.stringContaining('partner to send UNOY') }],
    ]);
  });
});
