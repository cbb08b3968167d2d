import 'uplot/dist/uPlot.min.css';
import './chart.css';
import { type KeyboardEvent, useEffect, useId, useRef } from 'react';
import uPlot from 'uplot';
import { theme } from '../shell/theme';
import { useStore } from '../state/store';
import { useText } from './messages';
import { buildOptions, type Content, height } from './options';

/** A chart over time. The pointer or the arrow keys select the time whose values the legends of all charts show. */
export function Chart({ title, ...content }: Content & { title: string }) {
  const t = useText();
  const hint = useId();
  const parent = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(undefined);
  const shown = useRef(content);
  const shownTheme = useStore(theme);
  const labels = JSON.stringify(content.lines.map(({ label }) => label));

  // New data does not create a new plot, because that would lose the selected time.
  useEffect(() => {
    shown.current = content;
    plot.current?.setData(toData(content));
  });
  useEffect(() => {
    const element = parent.current;
    if (!element) return;
    const created = new uPlot(
      buildOptions(element, t.time, () => shown.current),
      toData(shown.current),
      element,
    );
    plot.current = created;
    const observer = new ResizeObserver(() => created.setSize({ width: element.clientWidth, height }));
    observer.observe(element);
    return () => {
      observer.disconnect();
      created.destroy();
      plot.current = undefined;
    };
  }, [labels, t, shownTheme]);

  function move(event: KeyboardEvent) {
    const last = content.times.length - 1;
    const at = plot.current?.cursor.idx ?? last;
    const target = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: last }[event.key];
    if (target === undefined || event.altKey) return;
    event.preventDefault();
    select(content.times[Math.max(0, Math.min(last, target))]);
  }

  function select(time?: number) {
    for (const it of uPlot.sync('page').plots)
      it.setCursor(time === undefined ? { left: -10, top: -10 } : { left: it.valToPos(time, 'x'), top: 0 });
  }

  return (
    <>
      <div
        ref={parent}
        className="chart"
        role="application"
        aria-label={title}
        aria-describedby={hint}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys select a time.
        tabIndex={0}
        onKeyDown={move}
        onBlur={() => select()}
      />
      <p id={hint} hidden>
        {t.keys}
      </p>
    </>
  );
}

const toData = ({ times, lines }: Content): uPlot.AlignedData => [times, ...lines.map(({ values }) => values)];
