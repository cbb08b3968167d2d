import type { Entry } from '../store/entry';
import { asFolder, commonFolder, foldersIn, isFolder, lastPartOf } from '../store/names';

/** The beginning of the keys that a copy or move replaces: the one name itself, or the folder that contains several. */
export const originOf = (names: string[]) => (names.length === 1 ? (names[0] ?? '') : commonFolder(names));

/** A folder goes to a folder. A key that goes to a folder keeps its name. */
export function destinationOf(origin: string, typed: string): string {
  if (isFolder(origin)) return asFolder(typed);
  return isFolder(typed) ? typed + lastPartOf(origin) : typed;
}

/** Each entry with its new key; undefined if one would lose its name or stay within `names`, where a retry would move it again. */
export function renamed(entries: Entry[], names: string[], destination: string) {
  const sources = new Set(names);
  const origin = originOf(names);
  const pairs = entries.map((source) => ({ source, key: destination + source.key.slice(origin.length) }));
  return pairs.some(({ key }) => key === '' || [key, ...foldersIn(key)].some((name) => sources.has(name)))
    ? undefined
    : pairs;
}
