import type { Page } from '@playwright/test';
import { type Clusters, managementSecret as secret } from './clusters/Clusters';
import { webAccessor } from './clusters/secured';
import { expect, openSecured } from './fixtures';

/**
 * Every page, with a text that shows that its data has arrived, and dialogs with the button that opens them.
 * The accessibility test and the screenshots visit each. With `secret`, the page is that of the agent with access control.
 */
export const pages = [
  { name: 'overview', path: 'dc1/overview', text: 'connection refused' },
  { name: 'palette', path: 'dc1/overview', button: 'Jump to', text: 'Enter to open' },
  { name: 'question', path: 'dc1/services/web', button: 'API request', text: 'HttpClient' },
  { name: 'token', path: 'dc1/services', button: 'Token', text: 'Secret ID' },
  { name: 'maintenance', path: 'dc1/nodes/server-1', button: 'Start maintenance', text: 'Reason' },
  { name: 'restore', path: 'dc1/servers', button: 'Restore', text: 'Snapshot file' },
  { name: 'services', path: 'dc1/services', text: 'payments' },
  { name: 'service', path: 'dc1/services/payments', text: 'Requests per second' },
  { name: 'instance', path: 'dc1/services/payments/instances/app-3/payments-2', text: 'connection refused' },
  { name: 'nodes', path: 'dc1/nodes', text: 'db-1' },
  { name: 'node', path: 'dc1/nodes/app-1', text: 'Heartbeat' },
  { name: 'node-services', path: 'dc1/nodes/app-3/service-instances', text: 'payments-2' },
  { name: 'node-sessions', path: 'dc1/nodes/db-1/lock-sessions', text: 'postgres-leader' },
  { name: 'node-round-trips', path: 'dc1/nodes/db-1/round-trip-time', text: 'db-2' },
  { name: 'node-metadata', path: 'dc1/nodes/app-1/metadata', text: 'eu-west' },
  { name: 'kv', path: 'dc1/kv', text: 'tenants/' },
  { name: 'kv-key', path: 'dc1/kv/config/web/settings.json/edit', text: 'newCheckout' },
  { name: 'kv-lock', path: 'dc1/kv/service/postgres/leader/edit', text: 'postgres-leader' },
  { name: 'kv-new', path: 'dc1/kv/config/create', text: 'Slashes make folders' },
  { name: 'kv-delete', path: 'dc1/kv/tenants/t1/', text: '94 more', button: 'Delete' },
  { name: 'kv-move', path: 'dc1/kv/config/', text: 'Move 3 keys', button: 'Move' },
  { name: 'kv-import', path: 'dc1/kv/config/', text: 'Cancel', button: 'Import' },
  { name: 'kv-empty', path: 'dc2/kv', text: 'No keys here yet' },
  { name: 'register', path: 'dc1/services', button: 'Register', text: 'Service name', tag: '@full' },
  { name: 'locks', path: 'dc1/locks', text: 'service/postgres/leader', tag: '@full' },
  { name: 'queries', path: 'dc1/queries', text: 'finds redis', tag: '@full' },
  { name: 'events', path: 'dc1/events', text: 'release 42', tag: '@full' },
  { name: 'encryption', secret, path: 'dc1/encryption', text: 'Installed on 2 of 2', tag: '@full' },
  { name: 'no-encryption', path: 'dc1/encryption', text: 'Gossip is not encrypted', tag: '@full' },
  { name: 'servers', path: 'dc1/servers', text: 'edge-1' },
  { name: 'datacenters', path: 'dc1/datacenters', text: 'dc2' },
  { name: 'unreachable', path: 'dc9/services', text: 'Datacenter unreachable' },
  { name: 'not-found', path: 'dc1/nothing', text: 'Page not found' },
  { name: 'mesh-topology', path: 'dc1/mesh', text: 'web → api' },
  { name: 'mesh-explain', path: 'dc1/mesh/explain?source=web&destination=db', text: 'Allow this call', tag: '@full' },
  { name: 'mesh-intentions', tag: '@full', path: 'dc1/mesh/intentions', text: 'web → api' },
  { name: 'mesh-matrix', tag: '@full', path: 'dc1/mesh/intentions?view=matrix', text: 'Denied' },
  { name: 'mesh-routing', tag: '@full', path: 'dc1/mesh/routing?service=api', text: '1 of 1 healthy' },
  { name: 'mesh-entries', tag: '@full', path: 'dc1/mesh/entries?kind=service-resolver&name=api', text: 'Subsets' },
  { name: 'mesh-certificates', tag: '@full', path: 'dc1/mesh/certificates', text: '3 of 3 sidecars' },
  { name: 'mesh-proxies', tag: '@full', path: 'dc1/mesh/proxies', text: '3 of 3 proxies' },
  { name: 'mesh-peers', tag: '@full', path: 'dc1/mesh/peers', text: 'PENDING' },
  { name: 'load', tag: '@full', path: 'dc1/load', text: 'Longest' },
  { name: 'load-log', tag: '@full', path: 'dc1/load/log?level=debug', text: 'Log of app-1' },
  { name: 'acl-anonymous', secret: '', path: 'dc1/overview', text: 'Nothing here is visible' },
  { name: 'acl-account', secret, path: 'dc1/services', button: 'Signed in', text: 'Company account' },
  { name: 'acl-tokens', secret, path: 'dc1/acls', text: 'Web deployments' },
  { name: 'acl-token', secret, path: `dc1/acls/tokens/${webAccessor}`, button: 'Explain', text: 'Denied.' },
  { name: 'acl-policy', secret, path: 'dc1/acls/policies', link: 'web-config', text: 'web-team' },
  { name: 'timeline', path: 'dc1/timeline?topic=health', text: 'is complete since' },
  {
    name: 'kv-history',
    path: 'dc1/kv/config/web/settings.json/edit?tab=history',
    button: 'Old values',
    text: 'longest',
  },
  { name: 'acl-change', secret, path: `dc1/timeline?prefix=${webAccessor}`, button: 'Show change', text: 'SecretID' },
  { name: 'acl-role', secret, path: 'dc1/acls/roles', link: 'web-team', text: 'Web deployments' },
  { name: 'acl-auth-method', secret, path: 'dc1/acls/auth-methods', link: 'company', text: 'list.groups' },
];

export async function visit(page: Page, clusters: Clusters, entry: (typeof pages)[number]) {
  const url = entry.name.startsWith('mesh-') ? `${clusters.mesh.url}/ui/${entry.path}` : entry.path;
  await (entry.secret === undefined ? page.goto(url) : openSecured(page, clusters, entry.path, entry.secret));
  if (entry.link) await page.getByRole('link', { name: entry.link }).press('Enter');
  if (entry.button) await page.getByRole('button', { name: entry.button }).press('Enter');
  await expect(page.locator('body')).toContainText(entry.text);
}
