/** The index for the next blocking query. An index that went back (a restored snapshot) starts over at 0. */
export function nextIndex(previous: number, answered: number): number {
  return answered < previous ? 0 : answered;
}

/** Milliseconds before the next request. Limits a busy query to four responses or 2 MB per second. */
export const pauseAfterResponse = (bytes: number) => Math.max(250, bytes / 2000);

/** Milliseconds before a retry. */
export const pauseAfterFailures = (failures: number) => Math.min(5000, 250 * 2 ** failures);
