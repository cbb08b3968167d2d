import type { Mark } from './options';

export interface MarkGroup {
  /** The position of the earliest mark, in pixels. */
  left: number;
  marks: Mark[];
}

/** Closer lines would hide the curve. The distance also leaves room for the number of a group. */
const distanceMin = 32;

/** Joins the marks that are close together, so that a chart draws one line for them. */
export function groupMarks(marks: Mark[], locate: (time: number) => number): MarkGroup[] {
  const groups: MarkGroup[] = [];
  for (const mark of marks.toSorted((a, b) => a.time - b.time)) {
    const [last, left] = [groups.at(-1), locate(mark.time)];
    if (last && left - last.left < distanceMin) last.marks.push(mark);
    else groups.push({ left, marks: [mark] });
  }
  return groups;
}
