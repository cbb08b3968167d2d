import { useLive } from '../live/useLive';

export interface MeshService {
  Name: string;
  Sidecars: number;
  Healthy: number;
}

export interface MeshEdge {
  Source: string;
  Destination: string;
  Declared: boolean;
  Action: 'allow' | 'deny' | 'conditional' | 'unknown';
}

export interface Topology {
  Services: MeshService[];
  Edges: MeshEdge[];
}

export const nameOfEdge = ({ Source, Destination }: MeshEdge) => `${Source} → ${Destination}`;

export const useTopology = (dc: string) => useLive<Topology>('/v1/praetor/mesh/topology', { dc }, 5);
