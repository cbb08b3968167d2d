import { useCallback } from 'react';
import { requestJson } from '../../api/client';
import { path } from '../../api/url';
import type { Instance } from '../../catalog/types';
import { stateOf } from '../../health/health';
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

const pathOf = ({ Service }: ChainTarget) => path`/v1/health/connect/${Service}`;

function queryOf(dc: string, { Datacenter = dc, Peer, Subset = {} }: ChainTarget) {
  // A terminating gateway belongs to every subset.
  const filter = Subset.Filter && `Service.Kind == "terminating-gateway" or ${Subset.Filter}`;
  return { dc: Datacenter, peer: Peer, filter };
}

function healthyOf(instances: Instance[], { Subset }: ChainTarget) {
  const accepted = Subset?.OnlyPassing ? ['passing'] : ['passing', 'warning'];
  return instances.filter(({ Checks }) => accepted.includes(stateOf(Checks)));
}

export function useTargetHealth(dc: string, target: ChainTarget) {
  const instances = useLive<Instance[]>(pathOf(target), queryOf(dc, target), pollSeconds).data;
  return { instances, healthy: healthyOf(instances ?? [], target).length };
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
  const query = { ...queryOf(dc, target), stale: true };
  const instances = await requestJson<Instance[]>('GET', pathOf(target), { query });
  return healthyOf(instances, target)
    .map(({ Node, Service, Checks }) => ({
      id: Service.Proxy?.DestinationServiceID || Service.ID,
      node: Node.Node,
      weight: Math.min(weightMax, Service.Weights?.[stateOf(Checks) === 'passing' ? 'Passing' : 'Warning'] ?? 1),
    }))
    .filter(({ weight }) => weight > 0);
}
