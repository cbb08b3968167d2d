/** `true` gives a parameter without a value; `false` and `undefined` leave the parameter out. */
export type Query = Record<string, string | number | boolean | undefined>;

/** A template tag that encodes each inserted name as one path segment, whatever characters it has. */
export function path(literals: TemplateStringsArray, ...names: string[]): string {
  return String.raw({ raw: literals }, ...names.map(encodeURIComponent));
}

export function withQuery(target: string, query: Query): string {
  const pairs = Object.entries(query).flatMap(([name, value]) => {
    if (value === undefined || value === false) return [];
    return value === true ? name : `${name}=${encodeURIComponent(value)}`;
  });
  return pairs.length === 0 ? target : `${target}${target.includes('?') ? '&' : '?'}${pairs.join('&')}`;
}
