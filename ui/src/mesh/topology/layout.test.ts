import { expect, test } from 'vitest';
import type { Topology } from '../useTopology';
import { around, computeLabelPlaces, computePlaces, placesAround } from './layout';

const parseMesh = (calls: string): Topology => ({
  Services: [...new Set(calls.replaceAll(' ', ''))].map((Name) => ({ Name, Sidecars: 1, Healthy: 1 })),
  Edges: calls
    .split(' ')
    .map(([Source = '', Destination = '']) => ({ Source, Destination, Declared: true, Action: 'allow' })),
});

test.each([
  ['ac ab bc', 'a0 b1 c2'],
  ['cb bc ab', 'a0 b1 c2'],
  ['ab ba cc', 'a0 b1 c0'],
])('the calls %s have the layers %s', (calls, layers) => {
  expect(
    [...computePlaces(parseMesh(calls))]
      .map(([name, { layer }]) => name + layer)
      .sort()
      .join(' '),
  ).toBe(layers);
});

test('a focus keeps callers and callees within its hops', () => {
  expect(around(parseMesh('ab bc cd de'), 'b', 2)).toEqual(parseMesh('ab bc cd'));
});

test.each([
  ['bcd', 1],
  ['bcdefghijklmnopqrst', 0],
])('the caller of %s is in row %d', (callees, row) => {
  const places = computePlaces(parseMesh([...callees].map((name) => `a${name}`).join(' ')));
  expect([...'abc'].map((name) => places.get(name)?.row)).toEqual([row, 0, 1]);
});

test('a selected service stands between its sources and its destinations', () => {
  expect(
    [...placesAround(parseMesh('ac bc cd ca'), 'c')].map(([name, { layer, row }]) => `${name} ${layer} ${row}`),
  ).toEqual(['a 0 0', 'b 0 1', 'c 1 0.5', 'd 2 0.5']);
});

test('no two labels have the same place', () => {
  const mesh = parseMesh('ac ad bc bd ca cc ae de');
  const places = computePlaces(mesh);
  const labels = computeLabelPlaces(mesh.Edges, (name) => places.get(name) ?? { layer: 0, row: 0 });
  expect(new Set([...labels.values()].map((place) => JSON.stringify(place))).size).toBe(mesh.Edges.length);
});
