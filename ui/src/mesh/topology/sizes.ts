import type { Place } from './layout';

/** The dimensions of the graph's parts, in pixels. A label is at most half a row high. */
export interface Sizes {
  box: { width: number; height: number };
  label: { width: number; height: number };
  gap: { width: number; height: number };
}

// Three layers fit into a window that is 1366 pixels wide.
export const roomy: Sizes = {
  box: { width: 212, height: 82 },
  label: { width: 112, height: 38 },
  gap: { width: 204, height: 10 },
};

// With a little zoom, six layers fit into that window. The texts take more lines instead.
export const compact: Sizes = {
  box: { width: 120, height: 110 },
  label: { width: 78, height: 54 },
  gap: { width: 106, height: 10 },
};

export const margin = 16;

/** Below this zoom, the roomy graph is harder to read than the compact graph. */
const roomyZoomMin = 0.85;

/** Below this zoom, the texts are unreadable, so the graph scrolls instead. */
const zoomMin = 0.6;

export const findLeft = ({ box, gap }: Sizes, { layer }: Place) => margin + layer * (box.width + gap.width);
export const findMiddle = ({ box, gap }: Sizes, { row }: Place) =>
  margin + box.height / 2 + row * (box.height + gap.height);
export const measureBend = ({ gap, label }: Sizes) => (gap.width - label.width) / 2;
export const findLabelLeft = (sizes: Sizes, place: Place) =>
  findLeft(sizes, place) + sizes.box.width + measureBend(sizes);

/** Chooses the sizes and the zoom with which the boxes and labels fit into the available width. */
export function fit(available: number, boxes: Place[], labels: Place[]) {
  function measure(sizes: Sizes) {
    const right = Math.max(
      ...boxes.map((it) => findLeft(sizes, it) + sizes.box.width),
      ...labels.map((it) => findLabelLeft(sizes, it) + sizes.label.width),
    );
    const bottom = Math.max(...[...boxes, ...labels].map((it) => findMiddle(sizes, it))) + sizes.box.height / 2;
    const width = right + margin;
    return { sizes, width, height: bottom + margin, zoom: Math.max(zoomMin, Math.min(1, available / width)) };
  }
  const preferred = measure(roomy);
  return preferred.zoom >= roomyZoomMin ? preferred : measure(compact);
}
