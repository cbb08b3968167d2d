import { useLayoutEffect, useRef, useState } from 'react';

/** Rows rendered beyond each edge of the window, so that the Tab key and a fast scroll find a row. */
const margin = 20;

/** A list up to this length is rendered whole, so that the browser's own search finds every row. */
const wholeMax = 100;

/**
 * Returns the range of rows to render, `start` to `end`, for a long list that scrolls with the page. Put `ref` on the
 * list, and add spacers of `before` and `after` pixels for the omitted rows.
 */
export function useVisibleRows<E extends HTMLElement>(count: number, rowHeight: number) {
  const ref = useRef<E>(null);
  const [first, setFirst] = useState(0);
  const [height, setHeight] = useState(innerHeight);
  useLayoutEffect(() => {
    if (count <= wholeMax) return;
    function measure() {
      setFirst(Math.floor(-(ref.current?.getBoundingClientRect().top ?? 0) / rowHeight));
      setHeight(innerHeight);
    }
    measure();
    const listening = new AbortController();
    for (const event of ['scroll', 'resize']) addEventListener(event, measure, { signal: listening.signal });
    return () => listening.abort();
  }, [count, rowHeight]);

  const length = count <= wholeMax ? count : Math.ceil(height / rowHeight) + 2 * margin;
  const start = Math.max(0, Math.min(first - margin, count - length));
  const end = Math.min(count, start + length);
  return { ref, start, end, before: start * rowHeight, after: (count - end) * rowHeight };
}
