import { useLive } from '../live/useLive';

export interface MeshService {
  Name: string;
  Kind?: `${'api' | 'ingress' | 'mesh' | 'terminating'}-gateway`;
  /** The terminating gateways through which the mesh reaches the service. */
  Gateways?: string[];
  /** For a gateway, the number of its instances. */
  Sidecars: number;
  Healthy: number;
}

export interface Hits {
  Count: number;
  Last: string;
}

/** Rates count requests and new connections per second. */
export interface Traffic {
  Rate: number;
  FailedRate: number;
  DeniedRate: number;
  /** Zero for TCP, and absent if the agent is older. */
  MeanMilliseconds?: number;
  Allowed: Hits | null;
  Denied: Hits | null;
  Subsets: { Name: string; Rate: number; FailedRate?: number }[];
}

export interface MeshEdge {
  Source: string;
  Destination: string;
  Declared: boolean;
  Action: 'allow' | 'deny' | 'conditional' | 'unknown';
  /** The intention that determines `Action`. */
  Intention?: [source: string, destination: string];
  Traffic?: Traffic;
}

export interface Topology {
  Services: MeshService[];
  Edges: MeshEdge[];
  Truncated?: boolean;
}

export const nameOfEdge = ({ Source, Destination }: MeshEdge) => `${Source} → ${Destination}`;

export const topologyPath = '/v1/praetor/mesh/topology';

export const useTopology = (dc: string) => useLive<Topology>(topologyPath, { dc }, 5);
