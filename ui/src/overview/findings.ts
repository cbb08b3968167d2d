import { serversService } from '../catalog/instances';
import { countsOf, type ServiceRow, type Summary } from '../catalog/summary';
import type { Check } from '../catalog/types';
import { type State, stateOfCheck, stateOfService, totalOf } from '../health/health';
import { paths } from '../routing/paths';
import { type Autopilot, serversOf } from '../servers/autopilot';

/** The kinds of damage, the worst first. */
const states = {
  lastQuorum: 'critical',
  serviceDown: 'critical',
  datacenterDown: 'critical',
  nodeDown: 'critical',
  proxyRejects: 'critical',
  callsDenied: 'critical',
  callsFail: 'critical',
  serverMissing: 'warning',
  serviceDegraded: 'warning',
  nodeWarns: 'warning',
  inMaintenance: 'maintenance',
} satisfies Record<string, State>;

export interface Finding {
  kind: keyof typeof states;
  name: string;
  to: string;
  /** How many servers or instances work, and how many there should be. */
  share?: [number, number];
  cause?: Check;
}

export const stateOfFinding = ({ kind }: Finding) => states[kind];

export function findingsOf(
  dc: string,
  summary: Summary,
  autopilot: Autopilot | null | undefined,
  lostDatacenters: string[],
  ofMesh: Finding[],
): Finding[] {
  const ofServers = autopilot ? serverFindings(dc, autopilot, summary.ServersExpected) : [];
  const ranks = Object.keys(states);
  return [
    ...ofServers,
    ...ofMesh,
    ...lostDatacenters.map((name): Finding => ({ kind: 'datacenterDown', name, to: paths.section(dc, 'datacenters') })),
    ...nodeFindings(dc, summary),
    ...serviceFindings(dc, summary).filter(({ name }) => name !== serversService || ofServers.length === 0),
  ].sort((a, b) => ranks.indexOf(a.kind) - ranks.indexOf(b.kind));
}

/** Autopilot calls the group healthy as soon as it has removed a dead server, so the voters are compared with those expected. */
function serverFindings(dc: string, autopilot: Autopilot, expected: number): Finding[] {
  const servers = serversOf(autopilot);
  const voters = servers.filter(({ Status }) => Status === 'leader' || Status === 'voter');
  const isLast = autopilot.FailureTolerance <= 0 && Math.max(expected, voters.length) > 1;
  const working = (isLast ? voters : servers).filter(({ Healthy }) => Healthy).length;
  const total = Math.max(expected, servers.length);
  if (servers.length === 0 || (!isLast && working === total)) return [];
  return [
    {
      kind: isLast ? 'lastQuorum' : 'serverMissing',
      name: dc,
      to: paths.section(dc, 'servers'),
      share: [working, total],
    },
  ];
}

function nodeFindings(dc: string, { Nodes }: Summary): Finding[] {
  return Nodes.flatMap(({ Name, Cause }) => {
    if (!Cause) return [];
    const state = stateOfCheck(Cause);
    const kind = state === 'critical' ? 'nodeDown' : state === 'warning' ? 'nodeWarns' : 'inMaintenance';
    return { kind, name: Name, to: paths.node(dc, Name), cause: Cause };
  });
}

/** A sidecar fails with its service, through an alias check or their node. It is news only if it has another cause, or more failures. */
function repeatsItsService({ Name, Instances, Cause }: ServiceRow, all: ServiceRow[]) {
  if (!Cause || (Cause.ServiceID && Cause.Type !== 'alias')) return false;
  const owner = all.find((row) => row.Cause && `${row.Name}-sidecar-proxy` === Name)?.Instances;
  return owner !== undefined && Instances.Critical <= owner.Critical + owner.Maintenance;
}

function serviceFindings(dc: string, { Services }: Summary): Finding[] {
  return Services.filter((row) => !repeatsItsService(row, Services)).flatMap(({ Name, Instances, Cause }) => {
    if (!Cause) return [];
    const counts = countsOf(Instances);
    const state = stateOfService(counts);
    const kind = state === 'critical' ? 'serviceDown' : state === 'warning' ? 'serviceDegraded' : 'inMaintenance';
    return { kind, name: Name, to: paths.service(dc, Name), cause: Cause, share: [counts.passing, totalOf(counts)] };
  });
}
