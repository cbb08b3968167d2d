import { listAttributes, listLevels, namedResources, parseResource, singleResources } from './resources';
import { isComment, type Lexeme, splitLexemes } from './syntax';

/** The snippet is in CodeMirror's notation: Tab moves from one `#{}` to the next. */
interface Offer {
  label: string;
  snippet: string;
}

const attribute = (label: string): Offer => ({ label, snippet: `${label} = "#{read}"#{}` });
const block = (label: string): Offer => ({ label, snippet: `${label} "#{}" {\n\tpolicy = "#{read}"\n}\n#{}` });
const rules = [
  ...namedResources.flatMap((it) => (it === 'team' ? [block(it)] : [block(it), block(`${it}_prefix`)])),
  ...singleResources.map(attribute),
];

/** The completions for HCL text that ends before the identifier at the cursor. */
export function offersAfter(text: string): Offer[] {
  // The added letter becomes part of a comment or a string that is still open.
  const all = splitLexemes(`${text}x`);
  const current = all.pop()?.text;
  const before = all.filter((it) => !isComment(it));
  if (before[0]?.text === '{' || (current !== 'x' && current !== '"x')) return [];
  const resource = enclosingResource(before);
  if (before.at(-1)?.text === '=')
    return listLevels(resource ?? '').map((label) => ({ label, snippet: current === 'x' ? `"${label}"` : label }));
  if (current !== 'x') return [];
  return resource === undefined ? rules : listAttributes(resource).map(attribute);
}

function enclosingResource(before: Lexeme[]): string | undefined {
  const brace = before.findLastIndex(({ text }) => text === '{' || text === '}');
  return before[brace]?.text === '{' ? parseResource(before[brace - 2]?.text ?? '') : undefined;
}
