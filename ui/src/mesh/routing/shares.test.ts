import { expect, test } from 'vitest';
import { firstPercentages, instanceShares, shifted } from './shares';

test.each([
  [[10, 90], 25, [25, 75]],
  [[10, 60, 30, 0], 40, [40, 40, 20, 0]],
  [[100, 0, 0, 0], 0, [0, 33.33, 33.34, 33.33]],
  [[10, 90], 250, [100, 0]],
])('%j with %d for the first is %j', (weights, percent, expected) => {
  expect(shifted(weights, 0, percent)).toEqual(expected);
});

const stable = { id: 'api', node: 'a', weight: 1 };
const canary = { id: 'api', node: 'b', weight: 1 };

test('a canary of 10% receives 55% if the rest goes to the whole service', () => {
  const shares = instanceShares([
    { name: 'api', percent: 90, endpoints: [stable, canary] },
    { name: 'v2.api', percent: 10, endpoints: [canary] },
  ]);
  expect(shares).toMatchObject([
    { percent: 45, branches: ['api'] },
    { percent: 55, branches: ['api', 'v2.api'] },
  ]);
});

test('instances share a branch by their weights, and a branch without requests overlaps nothing', () => {
  const shares = instanceShares([
    { name: 'api', percent: 100, endpoints: [{ ...stable, weight: 3 }, canary] },
    { name: 'v2.api', percent: 0, endpoints: [canary] },
  ]);
  expect(shares).toMatchObject([{ percent: 75 }, { percent: 25, branches: ['api'] }]);
});

test('a first splitter uses the whole service only if an instance is in no subset', () => {
  const whole = [stable, canary];
  expect(
    firstPercentages(whole, [
      ['v1', [stable]],
      ['v2', [canary]],
      ['v3', []],
    ]),
  ).toEqual([
    ['v1', 50],
    ['v2', 50],
    ['v3', 0],
  ]);
  expect(firstPercentages(whole, [['v2', [canary]]])).toEqual([['', 100]]);
});
