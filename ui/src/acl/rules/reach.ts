import { parse, unquote } from './syntax';

/** Each rule costs a pass over all names at each keystroke. Later rules are not listed. */
const rulesMax = 50;

/** Lists the existing names that each rule of a policy matches. `names` maps a resource type to its names. */
export function computeReach(text: string, names: Map<string, readonly string[]>) {
  const entries = parse(text);
  const rules = (Array.isArray(entries) ? entries : []).flatMap(({ name, children }) => {
    const keyword = unquote(name).toLowerCase();
    const all = names.get(keyword.replace(/_prefix$/, ''));
    return all ? children.map((rule) => ({ keyword, all, name: unquote(rule.name), offset: rule.name.offset })) : [];
  });
  return rules.slice(0, rulesMax).map(({ keyword, all, name, offset }) => {
    const matches = all.filter((it) => (keyword.endsWith('_prefix') ? it.startsWith(name) : it === name));
    // A prefix without a trailing slash also matches siblings. For example, `app` matches `app/a` and `apple`.
    const isFolder = keyword === 'key_prefix' && /[^/]$/.test(name) && matches.some((it) => it.startsWith(`${name}/`));
    const beside = isFolder ? matches.filter((it) => it !== name && !it.startsWith(`${name}/`)) : [];
    return { keyword, name, offset, matches, beside };
  });
}
