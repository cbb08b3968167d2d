import { hasAgent, serversService } from '../catalog/instances';
import type { NodeRow } from '../catalog/summary';
import type { NodeDump } from '../catalog/types';

export const roles = ['server', 'client', 'external'] as const;

export const roleFrom = (isServer: boolean, isMember: boolean): (typeof roles)[number] =>
  isServer ? 'server' : isMember ? 'client' : 'external';

export const determineRole = ({ Services, Checks }: NodeDump) =>
  roleFrom(
    (Services ?? []).some(({ ID }) => ID === serversService),
    hasAgent(Checks ?? []),
  );

/** Consul's servers know only the version of Consul that an agent is, or is compatible with. */
export const getVersion = ({ Version, Meta }: NodeRow) => Version || (Meta?.['consul-version'] ?? '');
