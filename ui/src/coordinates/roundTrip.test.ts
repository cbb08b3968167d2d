import { expect, test } from 'vitest';
import { roundTrip } from './roundTrip';

const at = (Vec: number[], Adjustment: number) => ({ Node: 'n', Coord: { Vec, Height: 0.001, Adjustment } });

test('a round trip is the distance with both heights and both adjustments', () => {
  expect(roundTrip(at([0, 0], 0.001), at([0.003, 0.004], 0.002))).toBeCloseTo(10);
});

test('adjustments that would make it negative are ignored', () => {
  expect(roundTrip(at([0, 0], -1), at([0.003, 0.004], 0))).toBeCloseTo(7);
});
