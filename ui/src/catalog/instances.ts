import { formatAddress } from '../i18n/format';
import type { Check, Instance, NodeDump } from './types';

export function groupBy<T>(items: readonly T[], getKey: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const group = groups.get(getKey(item));
    if (group) group.push(item);
    else groups.set(getKey(item), [item]);
  }
  return groups;
}

export function listInstances(node: NodeDump): Instance[] {
  const checks = groupBy(node.Checks ?? [], (check) => check.ServiceID);
  return (node.Services ?? []).map((service) => ({
    Node: node,
    Service: service,
    Checks: [...(checks.get(service.ID) ?? []), ...(checks.get('') ?? [])],
  }));
}

/** The checks that decide the state of the node itself. */
export const listNodeChecks = (node: NodeDump) => (node.Checks ?? []).filter((check) => !check.ServiceID);

export const formatInstanceAddress = ({ Node, Service }: Instance) =>
  formatAddress(Service.Address || Node.Address, Service.Port);

export const instanceKey = ({ Node, Service }: Instance) => JSON.stringify([Node.Node, Service.ID]);

export const checkKey = (check: Check) => JSON.stringify([check.Node, check.CheckID]);

/** The leader gives this check to every member of the gossip pool. */
export const hasAgent = (checks: readonly Check[]) => checks.some((check) => check.CheckID === 'serfHealth');

export const isAgentFailure = (check: Check) => check.CheckID === 'serfHealth' && check.Status !== 'passing';

export const hasFailedAgent = (checks: readonly Check[]) => checks.some(isAgentFailure);

export const hasLiveAgent = (checks: readonly Check[]) => hasAgent(checks) && !hasFailedAgent(checks);

/** The service under which the leader registers the servers. */
export const serversService = 'consul';
