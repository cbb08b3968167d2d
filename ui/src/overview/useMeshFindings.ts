import { useMemo } from 'react';
import type { Summary } from '../catalog/summary';
import { useLive } from '../live/useLive';
import { type ProxyStatus, proxiesPath } from '../mesh/proxies/ProxyList';
import { type Topology, topologyPath } from '../mesh/useTopology';
import { meshFindings, meshPollSeconds } from './meshFindings';

/** Nothing waits for these, and a refusal gives no findings. Only a leader has the reports of proxies. */
export function useMeshFindings(dc: string, summary: Summary, isLeaderless: boolean) {
  const seconds = isLeaderless ? undefined : meshPollSeconds(summary);
  const edges = useLive<Topology>(seconds ? topologyPath : null, { dc }, seconds).data?.Edges;
  const proxies = useLive<ProxyStatus[]>(seconds ? proxiesPath : null, { dc }, seconds).data;
  return useMemo(() => meshFindings(dc, edges ?? [], proxies ?? []), [dc, edges, proxies]);
}
