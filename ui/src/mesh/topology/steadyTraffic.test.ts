import { expect, test } from 'vitest';
import type { Topology, Traffic } from '../useTopology';
import { keepTraffic } from './steadyTraffic';

const buildTopology = (...rates: (number | undefined)[]): Topology => ({
  Services: [],
  Edges: rates.map((Rate, at) => ({
    Source: 'web',
    Destination: `api-${at}`,
    Declared: true,
    Action: 'allow',
    Traffic: Rate === undefined ? undefined : ({ Rate } as Traffic),
  })),
});

test('only an edge whose reports are missing keeps its traffic', () => {
  const { Edges } = keepTraffic(buildTopology(5, 5, 5, undefined), buildTopology(undefined, 0, 7, undefined));
  expect(Edges.map(({ Traffic }) => Traffic?.Rate)).toEqual([5, 0, 7, undefined]);
});
