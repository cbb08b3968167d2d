import { useMemo } from 'react';
import { path } from '../api/url';
import { fitsInPath } from '../kv/store/names';
import type { Live } from '../live/follow';
import { useLive } from '../live/useLive';
import { listInstances } from './instances';
import type { Instance, NodeDump } from './types';

export const useNode = (dc: string, name: string) => useNamed(dc, '/v1/internal/ui/node/', name, nodeIn);

export const useInstances = (dc: string, service: string) => useNamed(dc, '/v1/health/service/', service, instancesIn);

const nodeIn = (nodes: NodeDump[], name: string) => nodes.find(({ Node }) => Node === name) ?? null;

const instancesIn = (nodes: NodeDump[], name: string): Instance[] =>
  nodes.flatMap(listInstances).filter(({ Service }) => Service.Service === name);

/** If the agent would reject or redirect a path with this name, which is rare, searches the whole catalog instead. */
function useNamed<T>(dc: string, prefix: string, name: string, find: (nodes: NodeDump[], name: string) => T | null) {
  const fits = fitsInPath(name);
  const live = useLive(fits ? prefix + path`${name}` : '/v1/internal/ui/nodes', {
    dc,
    filter: !fits && 'PeerName == ""',
  });
  return useMemo(
    () => (fits || !live.data ? live : { ...live, data: find(live.data as NodeDump[], name) }) as Live<T>,
    [fits, live, find, name],
  );
}
