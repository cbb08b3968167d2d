import { useLive } from '../live/useLive';

export interface Server {
  ID: string;
  Name: string;
  Address: string;
  Status: 'leader' | 'voter' | 'non-voter' | 'staging' | 'none';
  Healthy: boolean;
  /** A duration as Go writes it. */
  LastContact: string;
  LastTerm: number;
  LastIndex: number;
}

export interface Autopilot {
  Healthy: boolean;
  FailureTolerance: number;
  /** The id of the leader. */
  Leader: string;
  Servers: Record<string, Server> | null;
}

/** The endpoint does not block. Only the leader has this state, and computes it every two seconds. */
export const useAutopilot = (dc: string) => useLive<Autopilot>('/v1/operator/autopilot/state', { dc, stale: false }, 2);

export const listServers = (state: Autopilot | null | undefined) => Object.values(state?.Servers ?? {});

export const findLeader = (state: Autopilot) => state.Servers?.[state.Leader];
