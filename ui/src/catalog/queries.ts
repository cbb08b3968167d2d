import { path } from '../api/url';
import { useLive } from '../live/useLive';
import type { Instance, NodeDump } from './types';

/**
 * The overview and the lists of services and nodes share this query, so they agree and open without a wait.
 * The smaller /v1/internal/ui/services counts checks, and cannot say how many instances are healthy.
 * What is imported from peers is left out: it would pass for nodes and services of this datacenter.
 */
export const useCatalog = (dc: string) =>
  useLive<NodeDump[]>('/v1/internal/ui/nodes', { dc, filter: 'PeerName == ""' });

export const useNode = (dc: string, name: string) => useLive<NodeDump>(path`/v1/internal/ui/node/${name}`, { dc });

export const useInstances = (dc: string, service: string) =>
  useLive<Instance[]>(path`/v1/health/service/${service}`, { dc });
