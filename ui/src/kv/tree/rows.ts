export interface Row {
  /** The whole name. */
  name: string;
  label: string;
  depth: number;
  /** How many keys a folder contains; undefined for a key. */
  count?: number;
}

/**
 * The visible rows below a folder, folders first. `keys` are the sorted keys in that folder. No tree is built: the keys
 * of a closed folder are skipped by a binary search, so the cost depends on the number of rows only.
 */
export function treeRows(keys: readonly string[], open: ReadonlySet<string>, root = ''): Row[] {
  const rows: Row[] = [];
  function add(folder: string, start: number, end: number, depth: number) {
    const leaves: Row[] = [];
    for (let position = start; position < end;) {
      const key = keys[position] ?? '';
      const slash = key.indexOf('/', folder.length);
      if (slash < 0) {
        if (key !== folder) leaves.push({ name: key, label: key.slice(folder.length), depth });
        position++;
        continue;
      }
      const name = key.slice(0, slash + 1);
      const next = endOfFolder(keys, name, position, end);
      rows.push({ name, label: name.slice(folder.length), depth, count: next - position });
      if (open.has(name)) add(name, position, next, depth + 1);
      position = next;
    }
    for (const leaf of leaves) rows.push(leaf);
  }
  add(root, 0, keys.length, 0);
  return rows;
}

/** Tests the prefix and not the order: the server sorts by UTF-8, JavaScript by UTF-16. */
function endOfFolder(keys: readonly string[], folder: string, start: number, end: number): number {
  let [low, high] = [start, end];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (keys[middle]?.startsWith(folder)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Returns the keys that contain every word, ignoring case. Folders are omitted, because selecting a folder would also
 * select keys that do not match.
 */
export function searchRows(keys: readonly string[], search: string): Row[] {
  const words = search.toLowerCase().split(/\s+/);
  return keys
    .filter((key) => !key.endsWith('/') && words.every((word) => key.toLowerCase().includes(word)))
    .map((name) => ({ name, label: name, depth: 0 }));
}
