import { expect, test } from 'vitest';
import type { MeshEdge } from '../useTopology';
import { countHits, decidedBy } from './usage';

const buildEdge = (Source: string, Intention: MeshEdge['Intention'], Count: number): MeshEdge => ({
  Source,
  Destination: 'api',
  Declared: true,
  Action: 'allow',
  Intention,
  Traffic: {
    Rate: 0,
    FailedRate: 0,
    DeniedRate: 0,
    Subsets: [],
    Allowed: { Count, Last: `200${Count}` },
    Denied: null,
  },
});

const edges = [
  buildEdge('web', ['web', 'api'], 1),
  buildEdge('cart', ['cart', '*'], 4),
  buildEdge('job', undefined, 2),
];

test.each([
  ['web', 'api', ['web']],
  ['web', '*', []],
  ['*', 'api', ['cart', 'job']],
  ['*', '*', ['job']],
  ['*', 'db', []],
])('%s → %s decides the calls of %j', (SourceName, DestinationName, sources) => {
  expect(decidedBy({ SourceName, DestinationName }, edges).map((it) => it.Source)).toEqual(sources);
});

test('hits are the calls of the own cluster with the decision of the intention', () => {
  const ends = { SourceName: '*', DestinationName: 'api' };
  expect(countHits({ ...ends, Action: 'allow' }, edges)).toEqual({ Count: 6, Last: '2004' });
  expect(countHits({ ...ends, Action: 'deny' }, edges)).toBeUndefined();
  expect(countHits({ ...ends, SourcePeer: 'east' }, edges)).toBeUndefined();
});
