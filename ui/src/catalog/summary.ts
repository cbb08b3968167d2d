import { useState } from 'react';
import type { Counts } from '../health/health';
import { useLive } from '../live/useLive';
import type { Check } from './types';

export type StateCounts = Record<'Critical' | 'Warning' | 'Maintenance' | 'Passing', number>;

export interface ServiceRow {
  Name: string;
  /** The service behind these instances if they are sidecars. The totals do not count sidecars. */
  SidecarOf: string;
  Instances: StateCounts;
  Cause: Check | null;
  Tags: string[];
  Kinds: string[];
  Sources: string[];
  /** The metadata that all instances share, as `key=value`. */
  Meta: string[];
}

export interface NodeRow {
  Name: string;
  Address: string;
  Meta: Record<string, string> | null;
  HasAgent: boolean;
  /** The product and version of the agent. It is empty if the servers do not know it. */
  Version?: string;
  ServerPort: number;
  Instances: StateCounts;
  Cause: Check | null;
}

/** The least healthy rows come first. */
export interface Summary {
  ServiceCounts: StateCounts;
  InstanceCounts: StateCounts;
  NodeCounts: StateCounts;
  Services: ServiceRow[];
  Nodes: NodeRow[];
}

export const summaryPath = '/v1/praetor/summary';

/** The servers enforce these limits. */
export const rowsMax = 2000;
export const searchLengthMax = 256;

export const toCounts = (counts: StateCounts): Counts => ({
  critical: counts.Critical,
  warning: counts.Warning,
  maintenance: counts.Maintenance,
  passing: counts.Passing,
});

/** Keeps the previous rows until the new results arrive, so that the list does not flicker while the user types. */
export function useSummary(dc: string, rows: { services?: number; nodes?: number }, search = '') {
  const live = useLive<Summary>(summaryPath, { dc, ...rows, search: search.slice(0, searchLengthMax) || undefined });
  const [shown, setShown] = useState({ live, search });
  const isWaiting = search !== shown.search && live.data === undefined && !live.error;
  if (!isWaiting && shown.live !== live) setShown({ live, search });
  return isWaiting ? shown.live : live;
}
