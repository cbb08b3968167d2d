import { expect, test } from 'vitest';
import type { MeshEdge } from '../useTopology';
import { decidedBy, hitsOf } from './usage';

const edgeOf = (Source: string, Intention: MeshEdge['Intention'], Count: number): MeshEdge => ({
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

const edges = [edgeOf('web', ['web', 'api'], 1), edgeOf('cart', ['cart', '*'], 4), edgeOf('job', undefined, 2)];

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
  expect(hitsOf({ ...ends, Action: 'allow' }, edges)).toEqual({ Count: 6, Last: '2004' });
  expect(hitsOf({ ...ends, Action: 'deny' }, edges)).toBeUndefined();
  expect(hitsOf({ ...ends, SourcePeer: 'east' }, edges)).toBeUndefined();
});
