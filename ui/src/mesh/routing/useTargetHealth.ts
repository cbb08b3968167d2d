import { useCallback } from 'react';
import { requestJson } from '../../api/client';
import { path } from '../../api/url';
import type { Instance } from '../../catalog/types';
import { computeState } from '../../health/health';
import { useLive } from '../../live/useLive';
import { useNow } from '../../live/useNow';
import { useResponse } from '../../live/useResponse';
import type { Endpoint } from './shares';

export interface ChainTarget {
  Service: string;
  ServiceSubset?: string;
  Datacenter?: string;
  Peer?: string;
  Subset?: { Filter?: string; OnlyPassing?: boolean };
}

export const nameOfTarget = ({ Service, ServiceSubset }: ChainTarget) =>
  [ServiceSubset, Service].filter(Boolean).join('.');

const pollSeconds = 5;

/** The agent limits the weights that it sends to proxies. */
const weightMax = 128;

const buildPath = ({ Service }: ChainTarget) => path`/v1/health/connect/${Service}`;

function buildQuery(dc: string, { Datacenter = dc, Peer, Subset = {} }: ChainTarget) {
  // A terminating gateway belongs to every subset.
  const filter = Subset.Filter && `Service.Kind == "terminating-gateway" or ${Subset.Filter}`;
  return { dc: Datacenter, peer: Peer, filter };
}

function filterHealthy(instances: Instance[], { Subset }: ChainTarget) {
  const accepted = Subset?.OnlyPassing ? ['passing'] : ['passing', 'warning'];
  return instances.filter(({ Checks }) => accepted.includes(computeState(Checks)));
}

export function useTargetHealth(dc: string, target: ChainTarget) {
  const instances = useLive<Instance[]>(buildPath(target), buildQuery(dc, target), pollSeconds).data;
  return { instances, healthy: filterHealthy(instances ?? [], target).length };
}

/** The healthy instances of several targets, by the name of the target. */
export function useEndpoints(dc: string, targets: ChainTarget[]) {
  const key = JSON.stringify(targets);
  const ask = useCallback(async () => {
    const asked: ChainTarget[] = JSON.parse(key);
    return new Map(
      await Promise.all(asked.map(async (it) => [nameOfTarget(it), await readEndpoints(dc, it)] as const)),
    );
  }, [dc, key]);
  return useResponse(ask, Math.floor(useNow() / 1000 / pollSeconds));
}

async function readEndpoints(dc: string, target: ChainTarget): Promise<Endpoint[]> {
  const query = { ...buildQuery(dc, target), stale: true };
  const instances = await requestJson<Instance[]>('GET', buildPath(target), { query });
  return filterHealthy(instances, target)
    .map(({ Node, Service, Checks }) => ({
      id: Service.Proxy?.DestinationServiceID || Service.ID,
      node: Node.Node,
      weight: Math.min(weightMax, Service.Weights?.[computeState(Checks) === 'passing' ? 'Passing' : 'Warning'] ?? 1),
    }))
    .filter(({ weight }) => weight > 0);
}
