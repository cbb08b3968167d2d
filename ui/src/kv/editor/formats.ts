import { jsonLanguage } from '@codemirror/lang-json';
import { parseAllDocuments } from 'yaml';
import { messageOf } from '../../api/ApiError';
import { unexpectedInHcl } from './hcl';

export const formats = ['text', 'JSON', 'YAML', 'HCL'] as const;
export type Format = (typeof formats)[number];

export interface Problem {
  line: number;
  /** The parser's own words, or the token that was not expected. */
  detail: string;
}

/** By the key's extension, or else by how the value begins. */
export function formatOf(key: string, text: string): Format {
  if (/\.json$/i.test(key)) return 'JSON';
  if (/\.ya?ml$/i.test(key)) return 'YAML';
  if (/\.(hcl|tf|tfvars|nomad)$/i.test(key)) return 'HCL';
  if (/^\s*(\{\s*["}]|\[\s*["{\]])/.test(text)) return 'JSON';
  if (/^(---\r?\n|[\w.-]+:( .*)?\r?\n)/.test(text)) return 'YAML';
  return /^\w+( "[^"\n]*")+ \{/.test(text) ? 'HCL' : 'text';
}

/** Checking YAML or HCL can take quadratic time: about a second at this length. */
const checkedLengthMax = 64 * 1024;

export const isCheckable = (format: Format, text: string) =>
  format === 'JSON' || (format !== 'text' && text.length <= checkedLengthMax);

export function problemOf(format: Format, text: string): Problem | undefined {
  if (!isCheckable(format, text)) return undefined;
  const at = (offset: number, detail: string) => ({ line: text.slice(0, offset).split('\n').length, detail });
  if (format === 'HCL') {
    const token = unexpectedInHcl(text);
    return token && at(token.offset, token.text.trim().slice(0, 40));
  }
  try {
    if (format === 'JSON') JSON.parse(text);
    if (format !== 'YAML') return undefined;
    const [error] = parseAllDocuments(text, { prettyErrors: false }).flatMap((document) => document.errors);
    return error && at(error.pos[0], error.message);
  } catch (error) {
    return at(format === 'JSON' ? jsonErrorOffset(text) : 0, messageOf(error).replace(/ in JSON at .*/, ''));
  }
}

/** The messages of `JSON.parse` differ between browsers, and not all have a position. */
function jsonErrorOffset(text: string): number {
  const cursor = jsonLanguage.parser.parse(text).cursor();
  while (!cursor.type.isError && cursor.next());
  return cursor.from;
}
