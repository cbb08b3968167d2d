import { type Counts, states } from './health';

/** Counts that held from `since` until the next period. */
export interface Period {
  since: number;
  counts: Counts;
}

/** More would be narrower than a few pixels each. The oldest is dropped. */
export const periodsMax = 100;

/** Returns the same array when nothing changed. */
export function record(periods: Period[], counts: Counts, now: number): Period[] {
  const last = periods.at(-1);
  if (last && states.every((state) => last.counts[state] === counts[state])) return periods;
  // Times stay distinct and in order when the clock is set back.
  return [...periods, { since: Math.max(now, (last?.since ?? 0) + 1), counts }].slice(-periodsMax);
}
