/** Remedies for syntax errors that come from the habits of other languages. */

/** Matched against the text up to where the parser stopped. */
const HABITS: readonly [RegExp, string][] = [
  [/==$/, 'use = instead of =='],
  [/<>$/, 'use != instead of <>'],
  [/&&$|\bAND$/, 'use the operator "and", in lowercase'],
  [/\|$|\bOR$/, 'use the operator "or", in lowercase'],
  [/!$/, 'use $not(…) instead of !'],
  [/,\s*[}\])]$/, 'remove the comma after the last item'],
  [/\/[im]*g[im]*$/, 'remove the flag g: all matches are found without it'],
];

/** `code` and `position` are those of the parser's error. */
export function remedyForHabit(source: string, code: string | undefined, position = 0): string | undefined {
  const before = source.slice(0, position);
  // The parser takes `//` for a division or the start of a regular expression. If that has no end, it reads on.
  const isComment = code === 'S0302' ? /\s\/\/[^/]*$/.test(before) : source.startsWith('//', position - 1);
  if (isComment) return 'write comments as /* … */';
  if (code === 'S0201' && before.endsWith(';')) return 'put the statements in parentheses, as in ($a := 1; $a + 1)';
  return HABITS.find(([sign]) => sign.test(before.slice(-200)))?.[1];
}
