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
  { id: 'overview', icon: LayoutDashboard, isShown: true },
  { id: 'timeline', icon: History, isShown: true },
  { id: 'services', icon: Boxes, isShown: true },
  { id: 'nodes', icon: Server, isShown: true },
  { id: 'mesh', icon: Network, isShown: settings.MeshEnabled },
  { id: 'kv', icon: FolderTree, isShown: true },
  { id: 'locks', icon: Lock, isShown: true },
  { id: 'queries', icon: Route, isShown: true },
  { id: 'events', icon: Megaphone, isShown: true },
  { id: 'servers', icon: Crown, isShown: true },
  { id: 'datacenters', icon: Globe, isShown: true },
  { id: 'encryption', icon: BadgeCheck, isShown: true },
  { id: 'load', icon: Activity, isShown: true },
  { id: 'acls', icon: ShieldCheck, isShown: settings.AclsEnabled },
] as const;

/** The entries of the navigation. An id is the segment of the address and the name of the text. */
export const sections = all.filter((section) => section.isShown);
