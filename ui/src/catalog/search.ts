import { compareNames } from '../i18n/format';

/** Whether each word of the search occurs in one of the texts, ignoring case. */
export function matches(search: string, texts: readonly string[]): boolean {
  if (!search) return true;
  const all = texts.join('\n').toLowerCase();
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => all.includes(word));
}

export const distinct = (values: readonly string[]) => [...new Set(values)].filter(Boolean).sort(compareNames);

/** Metadata as `key=value`, without the keys that agents add themselves. */
export const formatMetaPairs = (meta: Record<string, string> | null) =>
  Object.entries(meta ?? {})
    .filter(([key]) => !key.startsWith('consul-'))
    .map(([key, value]) => `${key}=${value}`);
