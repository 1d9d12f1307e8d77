import { expect, test } from 'vitest';
import { redactCanonical, redactSent, type Shown } from './sensitive.ts';

const read = ({ body, redacted }: Shown) => ({ text: body.toString(), redacted });
const asCanonical = (text: string, pointers: string[]) => read(redactCanonical(Buffer.from(text), pointers));
const asSent = (text: string, canonical: string | undefined, pointers: string[]) =>
  read(redactSent(Buffer.from(text), [{ canonical, pointers }]));
const without = (value: unknown, bytes: Buffer) =>
  redactSent(bytes, [{ canonical: JSON.stringify({ value }), pointers: ['/value'] }]).body;

const body = JSON.stringify({
  number: 'PO-1',
  contact: { email: 'ann@example.com', phone: '+49 30 1' },
  lines: [{ note: 'for <Ann> & Bob' }, { note: 'x' }, {}],
  'a/b': 'slash',
});

test('fields are replaced, through lists, and what is not there is not said', () => {
  const shown = asCanonical(body, ['/contact', '/lines/note', '/missing', '/a~1b']);
  expect(JSON.parse(shown.text)).toEqual({
    number: 'PO-1',
    contact: '[redacted]',
    lines: [{ note: '[redacted]' }, { note: '[redacted]' }, {}],
    'a/b': '[redacted]',
  });
  expect(shown.redacted).toEqual(['/contact', '/lines/note', '/a~1b']);
});

test('a body with nothing of it stays byte for byte what it was', () => {
  expect(asCanonical('{ "a" : 1.0 }', ['/b'])).toEqual({ text: '{ "a" : 1.0 }', redacted: [] });
  expect(asCanonical('not JSON', ['/b']).text).toBe('not JSON');
});

test('in another form the values are replaced where they stand', () => {
  const pointers = ['/contact', '/lines/note'];
  const edi = asSent('PER*BD**EM*ann@example.com*TE*+49 30 1~', body, pointers);
  expect(edi.text).toBe('PER*BD**EM*[redacted]*TE*[redacted]~');
  expect(asSent('<n>for &lt;Ann&gt; &amp; Bob</n>', body, pointers).text).toBe('<n>[redacted]</n>');
});

test('so are they as CSV and EDI write them', () => {
  const sent = (value: string, text: string) => asSent(text, JSON.stringify({ value }), ['/value']).text;
  expect(sent('1987-03-09', 'DMG*D8*19870309~')).toBe('DMG*D8*[redacted]~');
  expect(sent('1987-03-09', "DTM+329:870309:101'")).toBe("DTM+329:[redacted]:101'");
  expect(sent("Ann O'Hara", "NAD+BY+++Ann O?'Hara'")).toBe("NAD+BY+++[redacted]'");
  expect(sent('Ann "Bo" Hara', '1,"Ann ""Bo"" Hara"')).toBe('1,"[redacted]"');
});

test.each([
  ['Müller', 'M\\u00fcller'],
  ['12/345 ü😀', '12\\/345 \\u00FC\\ud83d\\ude00'],
  ["O'Brien", 'O&apos;Brien'],
  ['"Jürgen" > 😀', '&quot;J&#252;rgen&#x0022; > &#x1F600;'],
  ['a &amp; b', 'a &amp;amp; b'],
  ['Main St\nBonn', 'Main St\r\nBonn'],
  ["Ann O'Hara", "Ann O?'Ha\r\nra"],
  ['Müller', 'MÃ¼ller'],
  [['Ann Lee', 'Lee Road'], 'Ann Lee Road'],
])('%j is found as %j, and what stands around it stays', (value, written) => {
  const around = (text: string) => `\\n&lt;&#99999999;""?+ Möller\n${text}\n&gt;`;
  expect(without(value, Buffer.from(around(written))).toString()).toBe(around('[redacted]'));
});

test.each([
  ['ISO 8859-1', 'Jürgen Müller', 'J\xfcrgen M\xfcller'],
  ['IBM850', 'Jürgen', 'J\x81rgen'],
  ['ISO 8859-2', 'Wałęsa', 'Wa\xb3\xeasa'],
  ['ISO 8859-1 with entities', 'Łódź', '&#321;\xf3d&#378;'],
])('a value is found in %s, and the other bytes stay', (_, value, written) => {
  expect(without(value, Buffer.from(`K\xf6ln+${written}`, 'latin1')).toString('latin1')).toBe('K\xf6ln+[redacted]');
});

test('and in UTF-16', () => {
  expect(without('Miller', Buffer.from('Köln;Miller', 'utf16le')).toString()).toBe('Köln;[redacted]');
});

test('without the canonical body nothing is shown', () => {
  expect(asSent('PER*ann', undefined, ['/contact'])).toEqual({ text: '[redacted]', redacted: ['/contact'] });
  expect(asSent('PER*ann', undefined, [])).toEqual({ text: 'PER*ann', redacted: [] });
});

test('a field is not a way to the prototype', () => {
  expect(asCanonical('{"a":1}', ['/__proto__/x', '/constructor'])).toEqual({ text: '{"a":1}', redacted: [] });
});

test('a value in XML of several bytes a character is found', () => {
  const head = '<?xml version="1.0" encoding="Shift_JIS"?>';
  const bytes = Buffer.from(`${head}<a>\x8e\x52\x93\x63\x91\xbe\x98\x59</a>`, 'latin1');
  const { body } = redactSent(bytes, [{ canonical: '{"name":"山田太郎"}', pointers: ['/name'] }]);
  expect(body.toString()).toBe(`${head}<a>[redacted]</a>`);
});
