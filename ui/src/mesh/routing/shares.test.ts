import { expect, test } from 'vitest';
import { shifted } from './shares';

test.each([
  [[10, 90], 25, [25, 75]],
  [[10, 60, 30, 0], 40, [40, 40, 20, 0]],
  [[100, 0, 0, 0], 0, [0, 33.33, 33.34, 33.33]],
  [[10, 90], 250, [100, 0]],
])('%j with %d for the first is %j', (weights, percent, expected) => {
  expect(shifted(weights, 0, percent)).toEqual(expected);
});
