import { expect, test } from 'vitest';
import { getRate } from '../traffic';
import type { MeshEdge } from '../useTopology';
import { throughGateways } from './gateways';

const call = (Source: string, Rate: number, Action: MeshEdge['Action'] = 'allow'): MeshEdge => ({
  Source,
  Destination: 'db',
  Declared: true,
  Action,
  Traffic: { Rate, FailedRate: 0, DeniedRate: 0, Allowed: null, Denied: null, Subsets: [] },
});

function listArrows(Gateways: string[], Edges: MeshEdge[]) {
  const drawn = throughGateways({ Services: [{ Name: 'db', Sidecars: 0, Healthy: 0, Gateways }], Edges });
  return drawn.Edges.map((edge) => `${edge.Source} → ${edge.Destination} ${getRate(edge)}`);
}

test('a terminating gateway forwards the sum of the allowed calls', () => {
  expect(listArrows(['out'], [call('a', 1), call('b', 2), call('c', 4, 'deny')])).toEqual([
    'out → db 3',
    'a → out 1',
    'b → out 2',
    'c → out 4',
  ]);
});

test('calls are not attributed to one of two gateways', () => {
  expect(listArrows(['east', 'west'], [call('a', 1)])).toEqual(['east → db 0', 'west → db 0', 'a → db 1']);
});
