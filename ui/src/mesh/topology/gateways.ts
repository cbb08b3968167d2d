import { getRate, isTcp, sum } from '../traffic';
import type { MeshEdge, Topology, Traffic } from '../useTopology';

/**
 * Leads the calls to an external service through its terminating gateway. If the service also has sidecars or a second
 * gateway, the path of a call is unknown. The calls then stay direct, and each gateway gets an arrow without traffic.
 */
export function throughGateways(topology: Topology): Topology {
  const hops = new Map<string, { Source: string; Destination: string; calls: MeshEdge[] }>();
  function add(Source: string, Destination: string, ...calls: MeshEdge[]) {
    const key = JSON.stringify([Source, Destination]);
    hops.set(key, { Source, Destination, calls: [...(hops.get(key)?.calls ?? []), ...calls] });
  }
  const onlyGateways = new Map<string, string | undefined>();
  for (const { Name, Sidecars, Gateways = [] } of topology.Services) {
    for (const gateway of Gateways) add(gateway, Name);
    if (Sidecars === 0 && Gateways.length === 1) onlyGateways.set(Name, Gateways[0]);
  }
  if (hops.size === 0) return topology;
  for (const edge of topology.Edges) {
    const gateway = onlyGateways.get(edge.Destination);
    add(edge.Source, gateway ?? edge.Destination, edge);
    // The gateway enforces the intentions, so a denied call ends there.
    if (gateway && edge.Action !== 'deny') add(gateway, edge.Destination, edge);
  }
  return { ...topology, Edges: [...hops.values()].map(({ calls, ...ends }) => ({ ...merged(calls), ...ends })) };
}

function merged(calls: MeshEdge[]): Omit<MeshEdge, 'Source' | 'Destination'> {
  if (calls.length <= 1) return calls[0] ?? { Declared: true, Action: 'unknown' };
  const observed = calls.flatMap(({ Traffic }) => Traffic ?? []);
  const Traffic: Traffic = {
    Rate: sum(calls.map(getRate)),
    FailedRate: sum(observed.map(({ FailedRate }) => FailedRate)),
    DeniedRate: sum(observed.map(({ DeniedRate }) => DeniedRate)),
    MeanMilliseconds: calls.every((call) => isTcp(call) || !getRate(call)) ? 0 : undefined,
    Allowed: null,
    Denied: null,
    Subsets: observed.flatMap(({ Subsets }) => Subsets),
  };
  return { Declared: true, Action: calls.every(({ Action }) => Action === 'deny') ? 'deny' : 'unknown', Traffic };
}

/** The calls from a service and to it. For a terminating gateway, these are the calls that it carries. */
export function listCalls({ Services, Edges }: Topology, service: string): MeshEdge[] {
  const behind = new Set(Services.filter(({ Gateways }) => Gateways?.includes(service)).map(({ Name }) => Name));
  return Edges.filter(
    ({ Source, Destination }) => Source === service || Destination === service || behind.has(Destination),
  );
}
