export interface Lexeme {
  /** The source text of the lexeme. It is empty at the end of the input. */
  text: string;
  offset: number;
}

/**
 * A node of the syntax tree. For example, `key "a" { policy = "read" }` and its JSON form both become three nested
 * entries: `key`, `a` and `policy`.
 */
export interface Entry {
  name: Lexeme;
  value?: Lexeme;
  children: Entry[];
}

/** Limits the recursion for nested blocks. A rule needs fewer than ten levels. */
const depthMax = 50;

const lexeme = /(?:#|\/\/).*|\/\*[\s\S]*?(?:\*\/|$)|<<-?(\w+)[\s\S]*?(?:\n\s*\1\b|$)|"(?:\\.|[^"\\\n])*"?|[\w.-]+|\S/g;
const word = /^([\w.-]|".*"$|<<)/;

export const splitLexemes = (text: string): Lexeme[] =>
  Array.from(text.matchAll(lexeme), (match) => ({ text: match[0], offset: match.index }));

export const isComment = ({ text }: Lexeme) => /^(#|\/[/*])/.test(text);

export const unquote = ({ text }: Lexeme) => text.replace(/^"|"$/g, '');

/** Parses HCL or JSON. Returns the entries, or the first unexpected lexeme. */
export function parse(text: string): Entry[] | Lexeme {
  const remaining = splitLexemes(text)
    .filter((it) => !isComment(it))
    .reverse();
  const next = () => remaining.at(-1) ?? { text: '', offset: text.length };
  const take = (expected: string) => next().text === expected && Boolean(remaining.pop());
  const takeWord = () => (word.test(next().text) ? remaining.pop() : undefined);
  const isJson = next().text === '{';

  function readEntry(siblings: Entry[], depth: number): boolean {
    const name = takeWord();
    if (!name || depth > depthMax) return false;
    const entry = { name, children: [] };
    siblings.push(entry);
    if (take(isJson ? ':' : '=')) return readValue(entry, depth + 1);
    return !isJson && (next().text === '{' ? readValue(entry, depth + 1) : readEntry(entry.children, depth + 1));
  }

  function readValue(entry: Omit<Entry, 'name'>, depth: number): boolean {
    if (depth > depthMax) return false;
    if (take('{')) return readUntil('}', () => readEntry(entry.children, depth));
    if (take('[')) return readUntil(']', () => readValue(entry, depth + 1));
    entry.value = takeWord();
    return entry.value !== undefined;
  }

  function readUntil(closer: string, read: () => boolean): boolean {
    for (; next().text !== closer; take(',')) if (!read()) return false;
    remaining.pop();
    return true;
  }

  const children: Entry[] = [];
  const isRead = isJson ? readValue({ children }, 0) : readUntil('', () => readEntry(children, 0));
  return isRead && remaining.length === 0 ? children : next();
}
