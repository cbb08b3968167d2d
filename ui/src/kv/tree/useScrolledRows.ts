import { useLayoutEffect, useRef, useState } from 'react';

export const rowHeight = 32;
const margin = 10;

/**
 * Returns the row positions to render in a list with its own scrollbar. The active row is always rendered, and is
 * scrolled into view when it changes.
 */
export function useScrolledRows(count: number, active: number, activeName: string | undefined) {
  const ref = useRef<HTMLDivElement>(null);
  const [first, setFirst] = useState(0);
  // The list must not scroll when the active row moves only because another client added keys.
  useLayoutEffect(() => {
    const list = ref.current;
    const top = active * rowHeight;
    if (list) list.scrollTop = Math.min(top, Math.max(list.scrollTop, top + rowHeight - list.clientHeight));
  }, [activeName]);

  const length = Math.min(count, Math.ceil(innerHeight / rowHeight) + 2 * margin);
  const start = Math.max(0, Math.min(first - margin, count - length));
  const positions = new Set(Array.from({ length }, (_, offset) => start + offset)).add(active);
  const onScroll = () => setFirst(Math.floor((ref.current?.scrollTop ?? 0) / rowHeight));
  return { ref, positions: [...positions].sort((a, b) => a - b), onScroll };
}
