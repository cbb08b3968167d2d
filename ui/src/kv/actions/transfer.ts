import type { Entry } from '../store/entry';
import { asFolder, commonFolder, extractLastPart, foldersIn, isFolder } from '../store/names';

/** The prefix that a copy or move replaces: the name itself if there is only one, or else the common folder. */
export const findOrigin = (names: string[]) => (names.length === 1 ? (names[0] ?? '') : commonFolder(names));

/** The destination of a folder is always a folder. A key that is copied or moved into a folder keeps its name. */
export function resolveDestination(origin: string, typed: string): string {
  if (isFolder(origin)) return asFolder(typed);
  return isFolder(typed) ? typed + extractLastPart(origin) : typed;
}

/**
 * Pairs each entry with its new key. Returns undefined if a new key would be empty, or would lie within `names`, where
 * a retry would move it again.
 */
export function renamed(entries: Entry[], names: string[], destination: string) {
  const sources = new Set(names);
  const origin = findOrigin(names);
  const pairs = entries.map((source) => ({ source, key: destination + source.key.slice(origin.length) }));
  return pairs.some(({ key }) => key === '' || [key, ...foldersIn(key)].some((name) => sources.has(name)))
    ? undefined
    : pairs;
}
