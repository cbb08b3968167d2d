import { expect, test } from 'vitest';
import type { MeshEdge, Traffic } from '../useTopology';
import { computeSubsetShares, observe, toneOfService } from './observed';

const buildEdge = (traffic: Partial<Traffic>): MeshEdge => ({
  Source: 'web',
  Destination: 'api',
  Declared: true,
  Action: 'allow',
  Traffic: { Rate: 100, FailedRate: 0, DeniedRate: 0, Allowed: null, Denied: null, Subsets: [], ...traffic },
});

test.each([
  [{}, ['passing', 'passing']],
  [{ Rate: 0 }, ['', '']],
  [{ FailedRate: 5 }, ['warning', 'warning']],
  [{ FailedRate: 100 }, ['critical', 'critical']],
  [{ DeniedRate: 100 }, ['critical', 'passing']],
])('with healthy sidecars and the traffic %j, source and destination are %j', (traffic, tones) => {
  const Services = ['web', 'api'].map((Name) => ({ Name, Sidecars: 1, Healthy: 1 }));
  expect(observe({ Services, Edges: [buildEdge(traffic)] }).map(toneOfService)).toEqual(tones);
});

test('the shares of subsets cover all sources', () => {
  const edges = [
    buildEdge({ Subsets: [{ Name: 'v1', Rate: 5 }] }),
    buildEdge({
      Subsets: [
        { Name: 'v1', Rate: 4 },
        { Name: 'v2', Rate: 1, FailedRate: 1 },
      ],
    }),
  ];
  expect(computeSubsetShares(edges)).toEqual([
    { name: 'v1', share: 0.9, failed: 0 },
    { name: 'v2', share: 0.1, failed: 1 },
  ]);
});
