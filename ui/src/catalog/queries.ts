import { path } from '../api/url';
import { useLive } from '../live/useLive';
import type { Instance, NodeDump } from './types';

/**
 * The overview and the lists of services and nodes share this query, so they agree and open without a wait.
 * The smaller /v1/internal/ui/services counts checks, and cannot say how many instances are healthy.
 */
export const useCatalog = (dc: string) => useLive<NodeDump[]>('/v1/internal/ui/nodes', { dc });

export const useNode = (dc: string, name: string) => useLive<NodeDump>(path`/v1/internal/ui/node/${name}`, { dc });

export const useInstances = (dc: string, service: string) =>
  useLive<Instance[]>(path`/v1/health/service/${service}`, { dc });
