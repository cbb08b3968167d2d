import {
  Activity,
  BadgeCheck,
  Boxes,
  Crown,
  FolderTree,
  Globe,
  History,
  LayoutDashboard,
  Lock,
  Megaphone,
  Network,
  Route,
  Server,
  ShieldCheck,
} from 'lucide-react';
import { settings } from '../api/settings';

const all = [
  { group: 'start', id: 'overview', icon: LayoutDashboard, isShown: true },
  { group: 'start', id: 'timeline', icon: History, isShown: true },
  { group: 'applications', id: 'services', icon: Boxes, isShown: true },
  { group: 'applications', id: 'nodes', icon: Server, isShown: true },
  { group: 'applications', id: 'mesh', icon: Network, isShown: settings.MeshEnabled },
  { group: 'cluster', id: 'servers', icon: Crown, isShown: true },
  { group: 'cluster', id: 'datacenters', icon: Globe, isShown: true },
  { group: 'cluster', id: 'load', icon: Activity, isShown: true },
  { group: 'data', id: 'kv', icon: FolderTree, isShown: true },
  { group: 'data', id: 'locks', icon: Lock, isShown: true },
  { group: 'data', id: 'queries', icon: Route, isShown: true },
  { group: 'data', id: 'events', icon: Megaphone, isShown: true },
  { group: 'security', id: 'acls', icon: ShieldCheck, isShown: settings.AclsEnabled },
  { group: 'security', id: 'encryption', icon: BadgeCheck, isShown: true },
] as const;

/** The navigation entries. Each ID is both a URL segment and a message key. */
export const sections = all.filter((section) => section.isShown);

export const groups = [...new Set(sections.map(({ group }) => group))];
