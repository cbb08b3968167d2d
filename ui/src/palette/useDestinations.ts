import { Archive, Boxes, FileText, Globe, type LucideIcon, Server, ShieldCheck } from 'lucide-react';
import { useMemo } from 'react';
import { useText as useAclText } from '../acl/messages';
import { useDatacenters } from '../datacenters/useDatacenters';
import { useLive } from '../live/useLive';
import { paths } from '../routing/paths';
import { useText } from '../shell/messages';
import { sections } from '../shell/sections';
import { useText as useSnapshotText } from '../snapshots/messages';

export interface Destination {
  name: string;
  address?: string;
  kind: 'page' | 'service' | 'node' | 'key' | 'datacenter';
  icon: LucideIcon;
  buildPath: (dc: string, name: string) => string;
}

/** The names are read each time the palette opens, which is rarely open for longer than this. */
const pollSeconds = 60;

const aclLists = ['tokens', 'policies', 'roles', 'auth-methods'] as const;

export function useDestinations(dc: string) {
  const t = useText();
  const acl = useAclText();
  const snapshots = useSnapshotText().title;
  const services = useLive<Record<string, unknown>>('/v1/catalog/services', { dc }, pollSeconds);
  const nodes = useLive<{ Node: string; Address: string }[]>('/v1/catalog/nodes', { dc }, pollSeconds);
  const keys = useLive<string[]>('/v1/kv/', { dc, keys: true }, pollSeconds);
  const datacenters = useDatacenters();
  const destinations = useMemo(
    () => [
      ...sections.flatMap(({ id, icon }) =>
        named([t[id]], { kind: 'page', icon, buildPath: (dc) => paths.section(dc, id) }),
      ),
      ...named([snapshots], { kind: 'page', icon: Archive, buildPath: (dc) => paths.section(dc, 'servers') }),
      ...aclLists.flatMap((list) =>
        named([acl[list]], { kind: 'page', icon: ShieldCheck, buildPath: (dc) => paths.aclList(dc, list) }),
      ),
      ...named(Object.keys(services.data ?? {}), { kind: 'service', icon: Boxes, buildPath: paths.service }),
      ...(nodes.data ?? []).flatMap(({ Node, Address }) =>
        named([Node], { address: Address, kind: 'node', icon: Server, buildPath: paths.node }),
      ),
      ...named(datacenters.data, {
        kind: 'datacenter',
        icon: Globe,
        buildPath: (_, name) => paths.section(name, 'overview'),
      }),
      ...named(keys.data, { kind: 'key', icon: FileText, buildPath: paths.key }),
    ],
    [t, acl, snapshots, services.data, nodes.data, keys.data, datacenters.data],
  );
  const sources = [services, nodes, keys];
  return {
    destinations,
    isLoading: sources.some((source) => source.data === undefined && !source.error),
    hasFailed: sources.some((source) => source.error),
  };
}

function named(names: string[] | null | undefined, common: Omit<Destination, 'name'>): Destination[] {
  return (names ?? []).map((name) => ({ name, ...common }));
}
