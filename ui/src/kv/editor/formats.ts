import { jsonLanguage } from '@codemirror/lang-json';
import { type Alias, type Document, isAlias, parseAllDocuments, visit } from 'yaml';
import { formatError } from '../../api/ApiError';
import { unexpectedInHcl } from './hcl';

export const formats = ['text', 'JSON', 'YAML', 'HCL'] as const;
export type Format = (typeof formats)[number];

export interface Problem {
  line: number;
  /** The parser's error message, or the unexpected token. */
  detail: string;
}

/** Detects the format from the key's extension, or else from the start of the value. */
export function detectFormat(key: string, text: string): Format {
  if (/\.json$/i.test(key)) return 'JSON';
  if (/\.ya?ml$/i.test(key)) return 'YAML';
  if (/\.(hcl|tf|tfvars|nomad)$/i.test(key)) return 'HCL';
  if (/^\s*(\{\s*["}]|\[\s*["{\]])/.test(text)) return 'JSON';
  if (/^((#.*)?\r?\n){0,200}(---\r?\n|[\w.-]+:( .*)?\r?\n)/.test(text)) return 'YAML';
  return /^\w+( "[^"\n]*")+ \{/.test(text) ? 'HCL' : 'text';
}

/** Checking YAML or HCL can take quadratic time: about a second at this length. */
const checkedLengthMax = 64 * 1024;

export const isCheckable = (format: Format, text: string) =>
  format === 'JSON' || (format !== 'text' && text.length <= checkedLengthMax);

export function findProblem(format: Format, value: string): Problem | undefined {
  // Editors on Windows write a byte order mark, which parsers may ignore (RFC 8259, section 8.1).
  const text = value.replace(/^\uFEFF/, '');
  if (!isCheckable(format, text)) return undefined;
  const at = (offset: number, detail: string) => ({ line: text.slice(0, offset).split('\n').length, detail });
  if (format === 'HCL') {
    const token = unexpectedInHcl(text);
    return token && at(token.offset, token.text.trim().slice(0, 40));
  }
  try {
    if (format === 'JSON') JSON.parse(text);
    if (format !== 'YAML') return undefined;
    const documents = parseAllDocuments(text, { prettyErrors: false });
    const [error] = documents.flatMap((document) => document.errors);
    if (error) return at(error.pos[0], error.message);
    const [alias] = documents.flatMap(unresolvedAliases);
    return alias && at(alias.range?.[0] ?? 0, `Unresolved alias *${alias.source}`);
  } catch (error) {
    return at(format === 'JSON' ? jsonErrorOffset(text) : 0, formatError(error).replace(/ in JSON at .*/, ''));
  }
}

/** The parser accepts `include: *.html`, which no program can load. */
function unresolvedAliases(document: Document): Alias[] {
  const anchors = new Set<string | undefined>();
  const unresolved: Alias[] = [];
  visit(document, {
    Node(_, node) {
      if (!isAlias(node)) anchors.add(node.anchor);
      else if (!anchors.has(node.source)) unresolved.push(node);
    },
  });
  return unresolved;
}

/** The messages of `JSON.parse` differ between browsers, and not all have a position. */
function jsonErrorOffset(text: string): number {
  const cursor = jsonLanguage.parser.parse(text).cursor();
  while (!cursor.type.isError && cursor.next());
  return cursor.from;
}
