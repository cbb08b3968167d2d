import { distinct } from '../catalog/search';
import { countsOf, type Summary } from '../catalog/summary';
import { totalOf } from '../health/health';
import { meshPath } from '../mesh/meshPath';
import type { ProxyStatus } from '../mesh/proxies/ProxyList';
import { errorsOf } from '../mesh/traffic';
import { type MeshEdge, nameOfEdge } from '../mesh/useTopology';
import type { Finding } from './findings';

/** Undefined if the summary shows that there is no proxy. A large estate has large answers, and is asked seldom. */
export function meshPollSeconds({ Services, ServiceCounts, InstanceCounts }: Summary) {
  const isComplete = Services.length >= totalOf(countsOf(ServiceCounts));
  if (isComplete && !Services.some(({ Kinds }) => Kinds.some(Boolean))) return undefined;
  return totalOf(countsOf(InstanceCounts)) > 1000 ? 60 : 5;
}

/** The damage that no check sees. */
export function meshFindings(dc: string, edges: MeshEdge[], proxies: ProxyStatus[]): Finding[] {
  const rejecting = distinct(proxies.filter(({ State }) => State === 'rejecting').map((it) => it.Service || it.ID));
  return [
    ...edges.flatMap((edge) => callFindings(dc, edge)),
    ...rejecting.map(
      (name): Finding => ({ kind: 'proxyRejects', name, to: meshPath(dc, 'proxies', { search: name }) }),
    ),
  ];
}

/** An intention with permissions is meant to deny some requests, so a minority of denials is no damage. */
function callFindings(dc: string, edge: MeshEdge): Finding[] {
  const { denied, failed } = errorsOf(edge);
  const isDenied = denied > (edge.Action === 'deny' ? 0 : 0.5);
  if (!isDenied && failed <= 0.5) return [];
  const to = meshPath(dc, 'explain', { source: edge.Source, destination: edge.Destination });
  return [{ kind: isDenied ? 'callsDenied' : 'callsFail', name: nameOfEdge(edge), to }];
}
