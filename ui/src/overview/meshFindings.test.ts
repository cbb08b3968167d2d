import { expect, test, vi } from 'vitest';
import type { Summary } from '../catalog/summary';
import type { MeshEdge } from '../mesh/useTopology';
import { meshFindings, meshPollSeconds } from './meshFindings';

// It needs a document.
vi.mock('../live/useLive', () => ({}));

test.each([
  ['deny', 0, 0, []],
  ['deny', 1, 0, ['callsDenied']],
  ['conditional', 1, 0, []],
  ['conditional', 6, 0, ['callsDenied']],
  ['allow', 0, 5, []],
  ['allow', 0, 6, ['callsFail']],
])('%s, with %d of ten calls denied and %d failed', (Action, DeniedRate, FailedRate, kinds) => {
  const edge = { Source: 'web', Destination: 'api', Action, Traffic: { Rate: 10, DeniedRate, FailedRate } } as MeshEdge;
  expect(meshFindings('dc1', [edge], []).map(({ kind }) => kind)).toEqual(kinds);
});

test.each([
  { Kinds: [], all: 1, seconds: undefined },
  { Kinds: ['connect-proxy'], all: 1, seconds: 5 },
  { Kinds: [], all: 2000, seconds: 60 },
])('how often the mesh is read if one of $all services is listed, with $Kinds', ({ Kinds, all, seconds }) => {
  const counts = { Critical: 0, Warning: 0, Maintenance: 0, Passing: all };
  const summary = { Services: [{ Kinds }], ServiceCounts: counts, InstanceCounts: counts } as Summary;
  expect(meshPollSeconds(summary)).toBe(seconds);
});
