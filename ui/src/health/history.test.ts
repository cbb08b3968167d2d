import { expect, test } from 'vitest';
import { countStates } from './health';
import { type Period, periodsMax, record } from './history';

test('equal counts continue the period', () => {
  const periods = record([], countStates(['passing']), 10);
  expect(record(periods, countStates(['passing']), 20)).toBe(periods);
});

test('a check that flaps keeps only the latest periods', () => {
  let periods: Period[] = [];
  for (let now = 1; now <= 500; now++) periods = record(periods, countStates([now % 2 ? 'passing' : 'critical']), now);
  expect(periods).toHaveLength(periodsMax);
  expect(periods.at(-1)?.since).toBe(500);
});
