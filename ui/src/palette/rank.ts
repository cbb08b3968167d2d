/** Scores a match of two lowercase strings. A lower score is better, and undefined means no match. */
function distance(name: string, typed: string): number | undefined {
  const at = name.indexOf(typed);
  if (at >= 0) return name === typed ? 0 : at === 0 ? 1 : 2;
  let position = 0;
  for (const letter of typed.replaceAll(' ', '')) {
    position = name.indexOf(letter, position) + 1;
    if (position === 0) return undefined;
  }
  return 3;
}

/**
 * Returns the best matches in this order: exact, prefix, substring, and names that contain the typed letters in order.
 * An address matches only by prefix.
 */
export function rank<T extends { name: string; address?: string }>(
  entries: readonly T[],
  text: string,
  countMax: number,
): T[] {
  const typed = text.trim().toLowerCase();
  const groups: T[][] = [[], [], [], []];
  for (const entry of entries) {
    const matched = entry.address?.startsWith(typed) ? entry.address : entry.name.toLowerCase();
    const group = groups[distance(matched, typed) ?? groups.length];
    if (group && group.length < countMax) group.push(entry);
  }
  return groups.flat().slice(0, countMax);
}
