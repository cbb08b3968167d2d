import { path } from '../../api/url';
import type { Instance } from '../../catalog/types';
import { stateOf } from '../../health/health';
import { useLive } from '../../live/useLive';

export interface ChainTarget {
  Service: string;
  ServiceSubset?: string;
  Datacenter?: string;
  Peer?: string;
  Subset?: { Filter?: string; OnlyPassing?: boolean };
}

export function useTargetHealth(dc: string, { Service, Datacenter = dc, Peer, Subset = {} }: ChainTarget) {
  // A terminating gateway belongs to every subset.
  const filter = Subset.Filter && `Service.Kind == "terminating-gateway" or ${Subset.Filter}`;
  const instances = useLive<Instance[]>(
    path`/v1/health/connect/${Service}`,
    { dc: Datacenter, peer: Peer, filter },
    5,
  ).data;
  const accepted = Subset.OnlyPassing ? ['passing'] : ['passing', 'warning'];
  const healthy = instances?.filter(({ Checks }) => accepted.includes(stateOf(Checks))).length ?? 0;
  return { instances, healthy };
}
