import { expect, test, vi } from 'vitest';
import type { NodeRow, Summary } from '../catalog/summary';
import type { Server } from '../servers/autopilot';
import { findingsOf } from './findings';

// It needs a document.
vi.mock('../live/useLive', () => ({}));

test.each([
  { expected: 3, voters: 3, found: [] },
  { expected: 1, voters: 1, found: [] },
  { expected: 3, voters: 2, found: [{ kind: 'lastQuorum', share: [2, 3] }] },
  { expected: 5, voters: 4, found: [{ kind: 'serverMissing', share: [4, 5] }] },
])('$voters healthy voters where $expected are expected', ({ expected, voters, found }) => {
  const none = { Critical: 0, Warning: 0, Maintenance: 0, Passing: 0 };
  const counts = { ServiceCounts: none, InstanceCounts: none, NodeCounts: none };
  const Servers = Object.fromEntries(
    Array.from({ length: voters }, (_, id) => [id, { Status: 'voter', Healthy: true } as Server]),
  );
  const autopilot = { Healthy: true, Leader: '0', FailureTolerance: (voters - 1) >> 1, Servers };
  expect(
    findingsOf('dc1', { ...counts, Services: [], Nodes: [], ServersExpected: expected }, autopilot, [], []),
  ).toMatchObject(found);
});

test.each([
  { owner: { Critical: 1 }, Critical: 1, Type: 'alias', isShown: false },
  { owner: { Maintenance: 1 }, Critical: 1, Type: 'alias', isShown: false },
  { owner: { Maintenance: 1 }, Critical: 1, Type: 'tcp', isShown: true },
  { owner: { Maintenance: 1 }, Critical: 2, Type: 'alias', isShown: true },
])('$Critical sidecars fail by $Type beside $owner', ({ owner, Critical, Type, isShown }) => {
  const one = { Critical: 0, Warning: 0, Maintenance: 0, Passing: 1 };
  const Services = [
    { Name: 'api-sidecar-proxy', Instances: { ...one, Critical }, Cause: { Type, ServiceID: 'api-sidecar-proxy' } },
    { Name: 'api', Instances: { ...one, ...owner }, Cause: { Type: 'alias', ServiceID: 'api' } },
  ];
  const names = findingsOf('dc1', { Services, Nodes: [] as NodeRow[] } as Summary, null, [], []).map(
    ({ name }) => name,
  );
  expect(names).toEqual(isShown ? ['api-sidecar-proxy', 'api'] : ['api']);
});
