import 'uplot/dist/uPlot.min.css';
import { useEffect, useRef } from 'react';
import uPlot from 'uplot';
import { Card } from '../design/Card';
import { formatTime } from '../i18n/format';
import { theme } from '../shell/theme';
import { useStore } from '../state/store';
import { useText } from './messages';

interface Props {
  title: string;
  /** In seconds since 1970. */
  times: number[];
  /** By label; null where nothing was measured. */
  lines: Record<string, (number | null)[]>;
  format: (value: number) => string;
}

const height = 180;

// A canvas cannot use CSS variables. These colours are distinguishable in both the light and the dark theme.
const colours = ['#3b8fd9', '#e08a1e', '#2fa57a'];

export function Chart({ title, times, lines, format }: Props) {
  const t = useText();
  const parent = useRef<HTMLDivElement>(null);
  const shownTheme = useStore(theme);
  useEffect(() => {
    const element = parent.current;
    if (!element) return;
    const plot = new uPlot(
      buildOptions(element, t.time, Object.keys(lines), format),
      [times, ...Object.values(lines)],
      element,
    );
    const observer = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height }));
    observer.observe(element);
    return () => {
      observer.disconnect();
      plot.destroy();
    };
  }, [times, lines, format, t, shownTheme]);
  return (
    <Card title={title}>
      <div ref={parent} className="load-chart" />
    </Card>
  );
}

function buildOptions(
  element: HTMLElement,
  timeLabel: string,
  labels: string[],
  format: Props['format'],
): uPlot.Options {
  const { color, borderTopColor } = getComputedStyle(element);
  const axis = { stroke: color, grid: { stroke: borderTopColor, width: 1 }, ticks: { show: false } };
  const formatSeconds = (seconds: number) => formatTime(seconds * 1000);
  return {
    width: element.clientWidth,
    height,
    padding: [12, 28, 0, 0],
    cursor: { y: false, drag: { x: false }, sync: { key: 'load' } },
    scales: {
      x: {
        range: (plot) => [
          Math.min(plot.data[0][0] ?? 0, (getLastValue(plot, 0) ?? 0) - 60),
          getLastValue(plot, 0) ?? 0,
        ],
      },
      y: { range: (_plot, _min, max) => [0, max * 1.1 || 1] },
    },
    axes: [
      { ...axis, size: 28, space: 64, values: (_, ticks) => ticks.map(formatSeconds) },
      { ...axis, size: 80, values: (_, ticks) => ticks.map(format) },
    ],
    series: [
      { label: timeLabel, value: buildLegendFormatter(formatSeconds) },
      ...labels.map((label, at) => ({
        label,
        value: buildLegendFormatter(format),
        stroke: colours[at],
        fill: `${colours[at]}18`,
        width: 2,
        spanGaps: true,
      })),
    ],
  };
}

const getLastValue = (plot: uPlot, series: number) => plot.data[series]?.at(-1);

/** The legend has the value under the pointer, or else the latest. */
const buildLegendFormatter =
  (format: Props['format']): uPlot.Series.Value =>
  (plot, pointed, series, index) => {
    const value = index === null ? getLastValue(plot, series) : pointed;
    return typeof value === 'number' ? format(value) : '–';
  };
