import { type RefObject, useLayoutEffect, useRef } from 'react';

/**
 * Scrolls with the rows in the window when an update adds or removes rows above them. The browser's own scroll
 * anchoring cannot, because those rows are not rendered.
 */
export function useSteadyRows(list: RefObject<HTMLElement | null>, keys: readonly string[], rowHeight: number) {
  const previous = useRef(keys);
  useLayoutEffect(() => {
    const first = Math.floor(-(list.current?.getBoundingClientRect().top ?? 0) / rowHeight);
    const shift = first > 0 ? shiftOf(previous.current, keys, first) : 0;
    if (shift) scrollBy(0, shift * rowHeight);
    previous.current = keys;
  }, [list, keys, rowHeight]);
}

/** About one window of rows. */
const sampleLength = 15;

/** By how many places the rows from `first` on have moved. The median, so that one row that was sorted elsewhere is not followed. */
export function shiftOf(before: readonly string[], after: readonly string[], first: number): number {
  const shifts = before.slice(first, first + sampleLength).flatMap((key, offset) => {
    const position = after.indexOf(key);
    return position < 0 ? [] : position - first - offset;
  });
  return shifts.sort((a, b) => a - b)[shifts.length >> 1] ?? 0;
}
