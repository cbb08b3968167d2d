import { hasAgent, serversService } from '../catalog/instances';
import type { NodeDump } from '../catalog/types';
import { formatAddress } from '../i18n/format';

export const roles = ['server', 'client', 'external'] as const;

const serverOn = (node: NodeDump) => node.Services?.find((service) => service.ID === serversService);

export function roleOf(node: NodeDump): (typeof roles)[number] {
  if (serverOn(node)) return 'server';
  return hasAgent(node.Checks ?? []) ? 'client' : 'external';
}

export const leads = (node: NodeDump, leader: string | null | undefined) =>
  !!leader && formatAddress(node.Address, serverOn(node)?.Port) === leader;

/** The version of Consul that the agent is, or is compatible with. Empty for a node without an agent. */
export const versionOf = (node: NodeDump) => node.Meta?.['consul-version'] ?? '';
