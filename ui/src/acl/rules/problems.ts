import { listAttributes, listLevels, namedResources, parseResource, singleResources } from './resources';
import { type Entry, type Lexeme, parse, unquote } from './syntax';

/**
 * The servers reject a policy with a critical problem. A warning marks a rule that they accept but that probably does
 * not do what its author expects.
 */
export const tones = {
  unexpected: 'critical',
  level: 'critical',
  needsName: 'critical',
  takesNoName: 'critical',
  noPolicy: 'critical',
  repeated: 'critical',
  unknown: 'warning',
  star: 'warning',
  exact: 'warning',
  slash: 'warning',
};

export interface Problem {
  kind: keyof typeof tones;
  at: Lexeme;
}

/** Finds problems while the user types. The result is only advice, because the servers validate the policy. */
export function findProblems(text: string): Problem[] {
  const entries = parse(text);
  if (!Array.isArray(entries)) return [{ kind: 'unexpected', at: entries }];
  return [...entries.flatMap(checkResource), ...checkRepeated(entries, singleResources)];
}

const parseKeyword = ({ name }: Entry) => unquote(name).toLowerCase();

function checkResource(entry: Entry): Problem[] {
  const keyword = parseKeyword(entry);
  const at = entry.name;
  if (singleResources.includes(keyword))
    return entry.value ? checkLevel(entry, keyword) : [{ kind: 'takesNoName', at }];
  if (keyword === 'team_prefix' || !namedResources.includes(parseResource(keyword))) return [{ kind: 'unknown', at }];
  if (entry.value || entry.children.some(({ value }) => value)) return [{ kind: 'needsName', at }];
  return entry.children.flatMap((rule) => [
    ...checkName(rule.name, keyword),
    ...checkBody(rule, parseResource(keyword)),
    ...checkRepeated(rule.children, listAttributes(parseResource(keyword))),
  ]);
}

function checkName(at: Lexeme, keyword: string): Problem[] {
  const name = unquote(at);
  const resource = parseResource(keyword);
  if (name.includes('*')) return [{ kind: 'star', at }];
  if (resource === 'key' && name.startsWith('/')) return [{ kind: 'slash', at }];
  return keyword === resource && (name === '' || name.endsWith('/')) ? [{ kind: 'exact', at }] : [];
}

function checkBody(rule: Entry, resource: string): Problem[] {
  if (!rule.children.some((it) => parseKeyword(it) === 'policy')) return [{ kind: 'noPolicy', at: rule.name }];
  return rule.children.flatMap((it) =>
    listAttributes(resource).includes(parseKeyword(it)) ? checkLevel(it, resource) : { kind: 'unknown', at: it.name },
  );
}

/** The servers accept a key that is repeated with the same value. */
function checkRepeated(siblings: Entry[], keywords: string[]): Problem[] {
  return keywords
    .map((keyword) => siblings.filter((it) => parseKeyword(it) === keyword))
    .flatMap((entries) => entries.filter(({ value }) => value?.text !== entries[0]?.value?.text))
    .map(({ name }) => ({ kind: 'repeated', at: name }));
}

function checkLevel(entry: Entry, resource: string): Problem[] {
  const at = entry.value ?? entry.name;
  // The servers read an empty level as absent, and only `policy` is required.
  if (at.text === '""' && parseKeyword(entry) !== 'policy') return [];
  return listLevels(resource).some((level) => at.text.toLowerCase() === `"${level}"`) ? [] : [{ kind: 'level', at }];
}
