import type { Page } from '@playwright/test';
import { type Clusters, managementSecret, until } from './clusters/Clusters';
import { webSecret } from './clusters/secured';
import { expect, expectLoaded, openSecured, test } from './fixtures';
import { button, card, row, submit } from './locators';

const main = (page: Page) => page.getByRole('main');

/** Each page with the permission that it must name for a token that may read nothing there. */
const pages = {
  overview: 'node:read',
  timeline: 'your token may read',
  services: 'service:read',
  'services/payments': 'service:read',
  'services/payments/instances/host-1/payments': 'service:read',
  nodes: 'node:read',
  'nodes/host-1': 'node:read',
  'mesh/topology': 'service:read',
  'mesh/intentions': 'intention:read',
  'mesh/routing': 'service:read',
  'mesh/entries': 'service:read',
  'mesh/certificates': 'service:read',
  'mesh/proxies': 'service:read',
  'mesh/peers': 'peering:read',
  servers: 'operator:read',
  load: ':read',
  kv: 'key:read',
  'kv/payments/': 'key:read',
  'kv/payments/password/edit': 'key:read',
  locks: 'session:read',
  queries: 'query:read',
  events: 'event:read',
  'acls/tokens': 'acl:read',
  'acls/policies': 'acl:read',
  'acls/roles': 'acl:read',
  'acls/auth-methods': 'acl:read',
  encryption: 'keyring:read',
};

const claimsOfEmptiness =
  /\b0 keys|No (keys|sessions|prepared|intentions|config entries|estimates|tokens|policies|roles|nodes|services|peers|proxies|sidecars|current member)|None since|has no instances|does not exist|not encrypted|Members alive\d+(?! visible)/i;

async function createToken(
  clusters: Clusters,
  fields: object,
  dc = 'dc1',
): Promise<{ AccessorID: string; SecretID: string }> {
  return JSON.parse(await clusters.secured.put(`/v1/acl/token?dc=${dc}`, fields));
}

async function signIn(page: Page, secret: string, isRemembered = false) {
  await page
    .getByRole('banner')
    .getByRole('button', { name: /^Sign(ed)? in/ })
    .press('Enter');
  await page.getByLabel('Remember in this browser').setChecked(isRemembered);
  await page.getByLabel('Secret ID').fill(secret);
  await page.keyboard.press('Enter');
  await expect(button(page, 'Signed in')).toBeVisible();
}

async function signOut(page: Page) {
  await button(page, 'Signed in').press('Enter');
  await button(page, 'Sign out').press('Enter');
}

/** Leaves the tab signed in, with the Undo of a deletion. */
async function holdUndo(page: Page, clusters: Clusters, isRemembered = false) {
  await clusters.secured.putKeys([['doomed/key', 'old']]);
  await openSecured(page, clusters, 'dc1/kv/doomed/', '');
  await signIn(page, managementSecret, isRemembered);
  await button(page, 'Delete').press('Enter');
  await expect(submit(page)).toHaveText('Delete 1 key');
  await submit(page).click();
  await expect(button(page, 'Undo')).toBeVisible();
}

for (const hasToken of [true, false])
  test(`no page claims to be empty ${hasToken ? 'for a narrow token' : 'without a token'}`, {
    tag: hasToken ? [] : '@full',
  }, async ({ page, clusters }) => {
    const grants = { ServiceIdentities: [{ ServiceName: 'other', Datacenters: ['dc9'] }] };
    const narrow = await createToken(clusters, grants);
    await openSecured(page, clusters, 'dc1/overview', hasToken ? narrow.SecretID : '');
    for (const [path, permission] of Object.entries(pages)) {
      await page.goto(`${clusters.secured.url}/ui/dc1/${path}`);
      await expectLoaded(page);
      await expect.soft(main(page), path).toContainText(permission, { timeout: 30_000 });
      await expectLoaded(page);
      expect.soft(await main(page).textContent(), path).not.toMatch(claimsOfEmptiness);
    }
    await clusters.secured.send('DELETE', `/v1/acl/token/${narrow.AccessorID}`);
  });

test('a local token signs in for its datacenter, and other datacenters say that it is not valid there', async ({
  page,
  clusters,
}) => {
  const fields = { Local: true, Policies: [{ Name: 'global-management' }] };
  let secret = '';
  await until(
    'dc2 creates a local token',
    async () => (secret = (await createToken(clusters, fields, 'dc2')).SecretID),
  );
  await openSecured(page, clusters, 'dc2/kv', '');
  await signIn(page, secret);
  await expect(main(page)).toContainText('No keys here yet');

  await page.goto(`${clusters.secured.url}/ui/dc1/kv`);
  await expect(main(page)).toContainText('This token is valid only in dc2');
  await expect(main(page)).not.toContainText('No keys here yet');
});

test('a node does not claim to have no services if a rule hides them', async ({ page, clusters }) => {
  const { secured } = clusters;
  const Rules =
    'node_prefix "" { policy = "read" } service_prefix "" { policy = "read" } service "db" { policy = "deny" }';
  const policy = JSON.parse(await secured.put('/v1/acl/policy', { Name: 'all-but-db', Rules }));
  const token = await createToken(clusters, { Policies: [{ ID: policy.ID }] });
  await secured.put('/v1/catalog/register', { Node: 'host-2', Address: '10.0.0.2', Service: { Service: 'db' } });
  await openSecured(page, clusters, 'dc1/nodes/host-2/service-instances', token.SecretID);
  await expect(main(page)).toContainText('Nothing here is visible');
  await expect(main(page)).not.toContainText('No services on this node');
  await page.goto(`${secured.url}/ui/dc1/nodes`);
  await expect(row(page, 'host-2')).toContainText('None visible');
  await expect(main(page)).toContainText('service:read');
  await secured.put('/v1/catalog/deregister', { Node: 'host-2' });
  for (const object of [`token/${token.AccessorID}`, `policy/${policy.ID}`])
    await secured.send('DELETE', `/v1/acl/${object}`);
});

// The agent does not report that it has filtered the response to a request without a token.
test('the list of nodes names the permission that the anonymous token lacks', async ({ page, clusters }) => {
  const { secured } = clusters;
  const anonymous = '/v1/acl/token/00000000-0000-0000-0000-000000000002';
  const Rules = 'node_prefix "" { policy = "read" }';
  const { ID } = JSON.parse(await secured.put('/v1/acl/policy', { Name: 'only-nodes', Rules }));
  const before = await secured.get<object>(anonymous);
  await secured.put(anonymous, { ...before, Policies: [{ ID }] });
  try {
    await openSecured(page, clusters, 'dc1/nodes', '');
    await expect(row(page, 'host-1')).toContainText('None visible');
    await expect(main(page)).toContainText('your token needs service:read');
  } finally {
    await secured.put(anonymous, before);
    await secured.send('DELETE', `/v1/acl/policy/${ID}`);
  }
});

test('an explanation names a policy that is limited to another datacenter', async ({ page, clusters }) => {
  const policy = JSON.parse(
    await clusters.secured.put('/v1/acl/policy', { Name: 'remote', Rules: 'acl = "read"', Datacenters: ['dc2'] }),
  );
  const { AccessorID } = await createToken(clusters, { Policies: [{ ID: policy.ID }] });
  await openSecured(page, clusters, `dc1/acls/tokens/${AccessorID}`);
  await button(page, 'Explain').press('Enter');
  await expect(card(page, 'Test a permission')).toContainText(
    /No rule of the token matches.*"remote" is limited to other datacenters/,
  );
  for (const object of [`token/${AccessorID}`, `policy/${policy.ID}`])
    await clusters.secured.send('DELETE', `/v1/acl/${object}`);
});

test('signing out removes values and drafts from every tab, and a reload does not sign in again', async ({
  page,
  context,
  clusters,
}) => {
  const other = await context.newPage();
  await openSecured(page, clusters, 'dc1/kv/payments/password/edit', '');
  await signIn(page, managementSecret);
  await page.getByRole('textbox', { name: 'TTL' }).fill('1h');
  await openSecured(other, clusters, 'dc1/acls/auth-methods/create', '');
  await signIn(other, managementSecret);
  await other.getByLabel('Description').fill('typed secret');

  await signOut(other);
  await expect(other.getByLabel('Description')).toHaveValue('');
  await expect(main(page)).toContainText('You are not signed in');
  await expect(main(page)).not.toContainText('hunter2');
  await page.reload();
  await expect(main(page)).toContainText('You are not signed in');
});

test('signing out asks before it discards the Undo of another tab', async ({ page, context, clusters }) => {
  await holdUndo(page, clusters, true);
  const other = await context.newPage();
  await openSecured(other, clusters, 'dc1/nodes', '');
  const questions: string[] = [];
  other.on('dialog', (dialog) => (questions.push(dialog.message()) === 1 ? dialog.dismiss() : dialog.accept()));
  await signOut(other);
  expect(questions).toEqual([expect.stringContaining('no longer undo')]);
  await expect(button(page, 'Undo')).toBeVisible();

  await button(other, 'Sign out').press('Enter');
  await expect(main(page)).toContainText('You are not signed in');
  await expect(button(page, 'Undo')).toHaveCount(0);
  await signIn(other, managementSecret);
  await signOut(other);
  expect(questions).toHaveLength(2);
});

test('signing out does not ask about the Undo of a closed tab', async ({ page, context, clusters }) => {
  await holdUndo(page, clusters, true);
  const other = await context.newPage();
  await openSecured(other, clusters, 'dc1/nodes', '');
  page.on('dialog', (dialog) => dialog.accept());
  await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })]);
  // Playwright would reply to a question with Cancel.
  await signOut(other);
  await expect(main(other)).toContainText('You are not signed in');
});

test('an Undo outlasts a new token in another tab, until that tab signs out', async ({ page, context, clusters }) => {
  await holdUndo(page, clusters, true);
  const other = await context.newPage();
  await openSecured(other, clusters, 'dc1/nodes', '');
  await signIn(other, webSecret, true);
  await expect(main(page)).toContainText('You are not signed in');
  await expect(button(page, 'Undo')).toBeVisible();

  other.on('dialog', (dialog) => dialog.accept());
  await expect(other.getByRole('dialog')).toBeHidden();
  await signOut(other);
  await expect(button(page, 'Undo')).toHaveCount(0);
});

test('a draft is hidden from a token that may not read its key', async ({ page, clusters }) => {
  await openSecured(page, clusters, 'dc1/kv/payments/password/edit', '');
  await signIn(page, managementSecret);
  await page.getByRole('textbox', { name: 'TTL' }).fill('1h');
  await signIn(page, webSecret);
  await expect(main(page)).toContainText('Permission denied');
  await expect(main(page)).not.toContainText('hunter2');
});

test('the keyring appears by itself after its request has failed', async ({ page, clusters }) => {
  // A list of members would repeat the request too.
  await page.route('**/v1/agent/members*', (route) => route.fulfill({ status: 500, body: 'No members' }));
  await page.route('**/v1/operator/keyring*', (route) =>
    route.fulfill({ status: 500, body: '2/3 nodes reported success' }),
  );
  await openSecured(page, clusters, 'dc1/encryption');
  await expect(card(page, 'Gossip keyring')).toContainText('2/3 nodes');
  await page.unroute('**/v1/operator/keyring*');
  await expect(card(page, 'Gossip keyring')).toContainText(/WAN.*Installed on 2 of 2/);
});

test('the counts of the keyring follow the members, and give way to a silent member', async ({ page, clusters }) => {
  let members = [{ Status: 1 }];
  let silence = '';
  await page.route('**/v1/agent/members*', (route) => route.fulfill({ json: members }));
  await page.route('**/v1/operator/keyring*', (route) => {
    const json = [{ Datacenter: 'dc1', Keys: { key: members.length }, NumNodes: members.length }];
    return route.fulfill(silence ? { status: 500, body: silence } : { json });
  });
  const keyring = card(page, 'Gossip keyring');
  await Promise.all([page.waitForResponse('**/v1/agent/members*'), openSecured(page, clusters, 'dc1/encryption')]);
  await expect(keyring).toContainText('Installed on 1 of 1');
  members = [{ Status: 1 }, { Status: 1 }];
  await expect(keyring).toContainText('Installed on 2 of 2');

  silence = 'dc1 (LAN) error: 2/3 nodes reported success';
  members = [...members, { Status: 1 }];
  await expect(keyring).toContainText(silence);
  await expect(keyring).not.toContainText('Installed on');
});
