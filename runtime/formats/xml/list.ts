/** Where elements stand in XML that is not decoded yet, of any encoding that has ASCII in it. */
import type { ListSyntax } from '../excerpts.ts';

/** A comment, CDATA, an instruction, or a tag: whether it ends an element, and its name. */
const MARKUP =
  /<(?:!--.*?-->|!\[CDATA\[.*?\]\]>|\?.*?\?>|(?:!DOCTYPE|(\/?)([^ \t\r\n/>!?]+))(?=[ \t\r\n/>])[^>"']*(?:(?:"[^"]*"|'[^']*')[^>"']*){0,1000}>)/sy;

/** What is longer is not searched for comments, and stays in every excerpt. */
const MAX_SEPARATOR = 4_096;

/** Partners choose their prefixes freely. */
const localOf = (name: string): string => name.slice(name.indexOf(':') + 1);

/** Up to the first that does not end in the text. */
function* markupIn(text: string): Generator<RegExpExecArray> {
  for (let at = text.indexOf('<'); at >= 0; ) {
    MARKUP.lastIndex = at;
    const found = MARKUP.exec(text);
    if (!found) return;
    yield found;
    at = text.indexOf('<', at + found[0].length);
  }
}

/** The name of the root without its prefix, by the beginning of a file. */
export function rootOf(text: string): string | undefined {
  for (const [, , name] of markupIn(text)) if (name) return localOf(name);
  return undefined;
}

export const XML_LIST: ListSyntax = {
  signs: ['', '', ''],
  isSeparator: (text) => text.length <= MAX_SEPARATOR && /^[ \t\r\n]*$/.test(text.replaceAll(/<!--.*?-->/gs, '')),
  scanner(steps) {
    const spellings = steps.map(localOf).map((name) => [name, Buffer.from(name).toString('latin1')]);
    /** Elements that are open, and how many of the outermost are those of the steps. */
    let [depth, onTheWay] = [0, 0];
    return (text) => {
      const bounds: number[] = [];
      let read = 0;
      for (const { 0: markup, 1: ending, 2: name, index } of markupIn(text)) {
        read = index + markup.length;
        if (!name) continue;
        if (!ending) {
          const isNext = depth === onTheWay && spellings[depth]?.includes(localOf(name));
          depth += 1;
          if (isNext && ++onTheWay === steps.length) bounds.push(index);
        }
        if ((ending || markup.endsWith('/>')) && depth > 0) {
          if (depth === onTheWay && onTheWay-- === steps.length) bounds.push(read);
          depth -= 1;
        }
      }
      return { bounds, read };
    };
  },
};
