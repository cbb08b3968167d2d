import { expect, test } from 'vitest';
import { computeShift } from './useSteadyRows';

test.each([
  ['rows added above', 'xyabcdef', 2],
  ['a row removed above', 'bcdef', -1],
  ['the first row of the window sorted to the top', 'cabdef', 0],
  ['all rows of the window removed', 'ab', 0],
])('the shift after %s', (_, after, shift) => {
  expect(computeShift([...'abcdef'], [...after], 2)).toBe(shift);
});
