import { type RefObject, useLayoutEffect, useRef } from 'react';

/**
 * Keeps the visible rows in place when an update adds or removes rows above them. The browser's scroll anchoring cannot
 * do this, because the rows above are not rendered.
 */
export function useSteadyRows(list: RefObject<HTMLElement | null>, keys: readonly string[], rowHeight: number) {
  const previous = useRef(keys);
  useLayoutEffect(() => {
    const first = Math.floor(-(list.current?.getBoundingClientRect().top ?? 0) / rowHeight);
    const shift = first > 0 ? computeShift(previous.current, keys, first) : 0;
    if (shift) scrollBy(0, shift * rowHeight);
    previous.current = keys;
  }, [list, keys, rowHeight]);
}

/** About one window of rows. */
const sampleLength = 15;

/**
 * Returns how many positions the rows starting at `first` have moved. It uses the median, so that the view does not
 * follow a single row that was sorted elsewhere.
 */
export function computeShift(before: readonly string[], after: readonly string[], first: number): number {
  const shifts = before.slice(first, first + sampleLength).flatMap((key, offset) => {
    const position = after.indexOf(key);
    return position < 0 ? [] : position - first - offset;
  });
  return shifts.sort((a, b) => a - b)[shifts.length >> 1] ?? 0;
}
