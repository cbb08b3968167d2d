import type uPlot from 'uplot';
import { formatTime } from '../i18n/format';
import { groupMarks, type MarkGroup } from './marks';

/** A canvas cannot use CSS variables. These colours are distinguishable in both the light and the dark theme. */
const colours = { blue: '#3b8fd9', orange: '#e08a1e', green: '#2fa57a', red: '#e5505b', purple: '#9a6fd8' };

export interface Line {
  label: string;
  /** Null where nothing was measured. */
  values: (number | null)[];
  /** By default, the lines are blue, orange and green. */
  colour?: keyof typeof colours;
}

/** A vertical line for an event. All times are in seconds since 1970. */
export interface Mark {
  time: number;
  label: string;
  tone: string;
}

export interface Content {
  times: number[];
  lines: Line[];
  format: (value: number) => string;
  /** The ends of the time axis. By default, the axis covers the times, and at least a minute. */
  period?: [from: number, to: number];
  marks?: Mark[];
  /** The vertical axis never goes beyond this value. */
  valueMax?: number;
  /** Whether a line continues across nulls. */
  spansGaps?: boolean;
}

export const height = 170;

/** `read` returns the latest content. The plot must be created again if the labels of the lines change. */
export function buildOptions(element: HTMLElement, timeLabel: string, read: () => Content): uPlot.Options {
  const { color, borderTopColor, fontFamily } = getComputedStyle(element);
  const grid = { stroke: borderTopColor, width: 1 };
  const axis = { stroke: color, font: `11px ${fontFamily}`, grid, ticks: { show: false } };
  const format = (value: number) => read().format(value);
  const markLayer = document.createElement('div');
  return {
    width: element.clientWidth,
    height,
    padding: [12, 16, 0, 0],
    cursor: { y: false, drag: { x: false }, sync: { key: 'page' } },
    scales: {
      x: { range: () => read().period ?? findPeriod(read().times) },
      y: { range: (_plot, _min, max) => [0, Math.min(max * 1.1 || 1, read().valueMax ?? Number.POSITIVE_INFINITY)] },
    },
    axes: [
      { ...axis, size: 24, space: 64, values: (_, ticks) => formatTicks(ticks) },
      { ...axis, size: (_, texts) => measureAxis(texts), values: (_, ticks) => ticks.map(format) },
    ],
    series: [
      { label: timeLabel, class: 'chart-time', value: buildLegendFormatter(formatSeconds) },
      ...read().lines.map(({ label, colour }, at) => {
        const stroke = colour ? colours[colour] : Object.values(colours)[at];
        return {
          label,
          value: buildLegendFormatter(format),
          stroke,
          fill: `${stroke}14`,
          width: 2,
          spanGaps: read().spansGaps,
          points: { show: false, size: 4, fill: stroke, filter: listLonePoints },
        };
      }),
    ],
    hooks: {
      init: [(plot) => plot.over.append(markLayer)],
      draw: [
        (plot) =>
          markLayer.replaceChildren(
            ...groupMarks(read().marks ?? [], (time) => plot.valToPos(time, 'x')).map(buildMark),
          ),
      ],
    },
  };
}

const formatSeconds = (seconds: number) => formatTime(seconds * 1000);

function formatTicks(ticks: number[]) {
  const areMinutes = ticks.every((tick) => tick % 60 === 0);
  return ticks.map((tick) => formatSeconds(tick).slice(0, areMinutes ? 5 : 8));
}

/** The minimum gives neighbouring charts the same time axis. */
const measureAxis = (texts: string[] | null) => 12 + 6.5 * Math.max(6, ...(texts ?? []).map(({ length }) => length));

function findPeriod(times: number[]): [number, number] {
  const last = times.at(-1) ?? 0;
  return [Math.min(times[0] ?? 0, last - 60), last];
}

/** A value between two gaps has no line, and so gets a dot. */
function listLonePoints(plot: uPlot, series: number) {
  const values = [...(plot.data[series] ?? [])];
  const isMeasured = (at: number) => typeof values[at] === 'number';
  return [...values.keys()].filter((at) => isMeasured(at) && !isMeasured(at - 1) && !isMeasured(at + 1));
}

function buildMark({ left, marks }: MarkGroup) {
  const element = document.createElement('i');
  const tones = marks.map(({ tone }) => tone);
  element.className = `chart-mark ${['critical', 'warning'].find((tone) => tones.includes(tone)) ?? tones[0]}`;
  element.title = marks.map(({ time, label }) => `${formatSeconds(time)} ${label}`).join('\n');
  element.style.left = `${left}px`;
  if (marks.length > 1) element.dataset.count = String(marks.length);
  return element;
}

/** The legend has the value at the selected time, or else the latest. */
const buildLegendFormatter =
  (format: Content['format']): uPlot.Series.Value =>
  (plot, pointed, series, index) => {
    const value = index === null ? plot.data[series]?.at(-1) : pointed;
    return typeof value === 'number' ? format(value) : '–';
  };
