import { hasAgent, serversService } from '../catalog/instances';
import type { NodeDump } from '../catalog/types';

export const roles = ['server', 'client', 'external'] as const;

export const roleFrom = (isServer: boolean, isMember: boolean): (typeof roles)[number] =>
  isServer ? 'server' : isMember ? 'client' : 'external';

export const roleOf = ({ Services, Checks }: NodeDump) =>
  roleFrom(
    (Services ?? []).some(({ ID }) => ID === serversService),
    hasAgent(Checks ?? []),
  );

/** The version of Consul that the agent is, or is compatible with. Empty for a node without an agent. */
export const versionOf = (node: Pick<NodeDump, 'Meta'>) => node.Meta?.['consul-version'] ?? '';
