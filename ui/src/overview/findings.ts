import type { Check } from '../catalog/types';
import { meshPath } from '../mesh/meshPath';
import { paths } from '../routing/paths';

/** The agent computes and ranks the findings (FindingKinds.cs), and `praetor status` prints the same ones. */
export interface Finding {
  Severity: 'critical' | 'warning' | 'note';
  Kind: string;
  Problem: string;
  Remedy?: string;
  Detail?: string;
  Service?: string;
  Source?: string;
  Node?: string;
  Healthy?: number;
  Total?: number;
  Since?: string;
  Cause?: Check;
  /** Only a finding that can be dismissed has an ID. */
  ID?: string;
}

export interface ClusterStatus {
  Voters: number;
  VotersExpected: number;
  Findings: Finding[] | null;
}

/**
 * The finding kinds that the overview takes from the cluster status. The other kinds repeat a datacenter finding or
 * `NoLeaderAlarm`, or reflect the operator's choices, such as running without TLS.
 */
const serverKinds = [
  'split-brain',
  'quorum',
  'server-behind',
  'server-faulty',
  'agent-token',
  'port',
  'disk',
  'state-quota',
  'memory',
  'overload',
  'certificate',
  'clock',
  'versions',
  'backup',
];

const severities = ['critical', 'warning', 'note'];

/**
 * The findings of the datacenter keep their order, in which a cause can precede a more severe symptom. Within a
 * severity, they come before the risks of the servers.
 */
export function merged(ofDatacenter: Finding[], status: ClusterStatus | null | undefined): Finding[] {
  const isAlone = status && Math.max(status.Voters, status.VotersExpected) <= 1;
  const hidesQuorum = isAlone || ofDatacenter.some(({ Kind }) => Kind === 'server-lost');
  // The closed ports of a failed node are no reason to look at a firewall.
  const failed = ofDatacenter.filter(({ Kind }) => Kind === 'server-lost' || Kind === 'node-down');
  const isImplied = ({ Kind, Problem }: Finding) =>
    (Kind === 'quorum' && hidesQuorum) ||
    (Kind === 'port' && failed.some(({ Node }) => Problem.startsWith(`${Node} `)));
  const ofServers = (status?.Findings ?? []).filter((it) => serverKinds.includes(it.Kind) && !isImplied(it));
  const rank = ({ Kind, Severity }: Finding) => (Kind === 'split-brain' ? -1 : severities.indexOf(Severity));
  const ranked = [
    ...ofDatacenter.map((finding, at) => ({ finding, rank: Math.min(...ofDatacenter.slice(at).map(rank)) })),
    ...ofServers.map((finding) => ({ finding, rank: rank(finding) })),
  ];
  return ranked.sort((a, b) => a.rank - b.rank).map(({ finding }) => finding);
}

/** The path of the page with details about a finding. */
export function buildFindingPath(dc: string, { Kind, Service, Source, Node }: Finding): string {
  if (Source && Service) return meshPath(dc, 'explain', { source: Source, destination: Service });
  if (Kind === 'proxy-rejects' && Service && !Node) return paths.service(dc, Service);
  if (/^(proxy|gateway)-/.test(Kind)) return meshPath(dc, 'proxies', { search: Service });
  if (Kind === 'ca-signing') return meshPath(dc, 'certificates');
  if (Kind === 'calls-unknown') return meshPath(dc, 'topology');
  if (Kind === 'node-left') return paths.section(dc, 'timeline');
  if (Kind === 'datacenter-down') return paths.section(dc, 'datacenters');
  if (Kind.startsWith('sidecars-')) return paths.search(dc, Service ?? '');
  if (Service && Kind !== 'unsynced') return paths.service(dc, Service);
  return Node && Kind !== 'server-lost' ? paths.node(dc, Node) : paths.section(dc, 'servers');
}
