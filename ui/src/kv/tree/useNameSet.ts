import { useCallback, useState } from 'react';

export type NameSet = ReturnType<typeof useNameSet>;

/** The folders that are open, or the rows that are selected. */
export function useNameSet() {
  const [names, setNames] = useState<ReadonlySet<string>>(new Set());
  const add = useCallback((added: string[]) => setNames((present) => new Set([...present, ...added])), []);
  function toggle(name: string) {
    const next = new Set(names);
    if (!next.delete(name)) next.add(name);
    setNames(next);
  }
  return { names, add, toggle, clear: () => setNames(new Set()) };
}
