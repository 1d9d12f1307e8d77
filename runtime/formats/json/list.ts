/** Where values stand in JSON that is not decoded yet. Arrays on the way to them are gone through. */
import type { ListSyntax } from '../excerpts.ts';

/** An open array or object, and how many steps lead to it. */
interface Open {
  isArray: boolean;
  steps: number;
  /** Of the value that comes next, as it is written. */
  key?: string | undefined;
}

/** No decoder reads what is deeper. */
const MAX_DEPTH = 1_000;

export const JSON_LIST: ListSyntax = {
  // An array of their own is right in an array and in the place of a single value, with any number of them.
  signs: ['[', ',', ']'],
  isSeparator: (text) => /^[ \t\r\n]*,[ \t\r\n]*$/.test(text),
  scanner(steps) {
    const way: Open[] = [];
    /** Arrays and objects that are open in a value which is passed over: a member, or one beside the way. */
    let within = 0;
    let isMember = false;
    /** How many steps lead to the value that begins; undefined: it is beside the way. */
    const stepsToNext = (): number | undefined => {
      const open = way.at(-1);
      if (!open || open.isArray) return open?.steps ?? 0;
      const isStep = nameOf(open.key!) === steps[open.steps];
      open.key = undefined;
      return isStep ? open.steps + 1 : undefined;
    };
    return (text) => {
      const bounds: number[] = [];
      const read = eachToken(text, (sign, from, to) => {
        const [opens, closes] = [sign === '{' || sign === '[', sign === '}' || sign === ']'];
        if (within === 0) {
          const open = way.at(-1);
          if (closes) return void way.pop();
          if (open && !open.isArray && open.key === undefined) {
            open.key = text.slice(from, to);
            return;
          }
          const led = stepsToNext();
          isMember = led === steps.length && sign !== '[';
          if (isMember) bounds.push(from);
          else if (opens && led !== undefined && way.length < MAX_DEPTH)
            return void way.push({ isArray: sign === '[', steps: led });
        }
        within += Number(opens) - Number(closes);
        if (within === 0 && isMember) bounds.push(to);
      });
      return { bounds, read };
    };
  },
};

function nameOf(key: string): unknown {
  try {
    return JSON.parse(Buffer.from(key, 'latin1').toString());
  } catch {
    return undefined;
  }
}

/** Brackets, strings and bare words, each with its first character. Gives where the first begins that may go on behind the text. */
function eachToken(text: string, take: (sign: string, from: number, to: number) => void): number {
  const token = /[{}[\]"]|[\w.+-]+/g;
  for (let found = token.exec(text); found; found = token.exec(text)) {
    const sign = text[found.index]!;
    const end = sign === '"' ? endOfString(text, found.index) : token.lastIndex;
    if (end < 0 || (end === text.length && !'"{}[]'.includes(sign))) return found.index;
    take(sign, found.index, end);
    token.lastIndex = end;
  }
  return text.length;
}

function endOfString(text: string, begin: number): number {
  for (let at = begin + 1; at < text.length; at++) {
    if (text[at] === '"') return at + 1;
    if (text[at] === '\\') at++;
  }
  return -1;
}
