import { expect, test } from 'vitest';
import { listPoints, type Sample } from './history';

const buildSample = (Time: number, Seconds: number) => ({ Time, Seconds, Rate: 1 }) as Sample;

test.each([
  [250, [1, 1, undefined, 1]],
  [400, [1, 1, undefined, 1, undefined]],
])('at the time %i, missing intervals are gaps and not zero', (now, rates) => {
  const samples = [buildSample(60, 60), buildSample(120, 60), buildSample(130, 10), buildSample(240, 10)];
  expect(listPoints(samples, [100, now]).map(({ sample }) => sample?.Rate)).toEqual(rates);
});
