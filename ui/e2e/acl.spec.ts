import type { Locator, Page } from '@playwright/test';
import type { Clusters } from './clusters/Clusters';
import { webAccessor, webSecret } from './clusters/secured';
import { expect, expectAccessible, openSecured, test } from './fixtures';
import { button, card, link, row, submit } from './locators';

const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });
const press = (page: Page, name: string) => button(page, name).press('Enter');
const main = (page: Page) => page.getByRole('main');

const createToken = async (clusters: Clusters, policy: string) =>
  JSON.parse(await clusters.secured.put('/v1/acl/token', { Policies: [{ Name: policy }] }));

async function enterSecret(page: Page, secret: string) {
  await page.getByLabel('Secret ID').fill(secret);
  await page.keyboard.press('Enter');
}

async function logIn(page: Page, clusters: Clusters) {
  await openSecured(page, clusters, 'dc1/services?filter=w', '');
  await press(page, 'Sign in');
  await press(page, 'Sign in with Company account');
  await field(page, 'User').fill('ada');
  await page.keyboard.press('Enter');
  await expect(row(page, 'web')).toBeVisible();
}

const loginCount = async (clusters: Clusters) =>
  (await clusters.secured.get<unknown[] | null>('/v1/acl/tokens?authmethod=company'))?.length ?? 0;

/** When it types over coloured text, Chromium tries to keep the colour with an inline style, which the CSP reports. */
async function rewrite(editor: Locator, text: string) {
  await editor.press('ControlOrMeta+a');
  await editor.press('Delete');
  await editor.page().keyboard.insertText(text);
  await expect(editor).toHaveText(text);
}

/** Submits the form of a new object, and returns the ID from the address of its page. */
async function create(page: Page, title: string) {
  await press(page, 'Create');
  await expect(page.locator('h1')).toHaveText(title);
  return page.url().split('/').at(-1);
}

async function remove(page: Page, nextTitle: string) {
  await press(page, 'Delete');
  await submit(page).press('Enter');
  await expect(page.locator('h1')).toHaveText(nextTitle);
}

test('the overview of a management token does not suggest hidden problems', async ({ page, clusters }) => {
  await openSecured(page, clusters, 'dc1/overview');
  await expect(page.locator('.headline')).toHaveText('No problems found');
});

test('a token is checked, shows what it may read, and outlasts signing out', async ({ page, clusters }) => {
  await openSecured(page, clusters, 'dc1/services', '');
  await expect(main(page)).toContainText('You are not signed in');
  await press(page, 'Enter a token');
  await enterSecret(page, webAccessor);
  await expect(page.getByRole('dialog')).toContainText('No token has this secret');
  await enterSecret(page, webSecret);
  await expect(row(page, 'web')).toBeVisible();
  await expect(main(page)).toContainText('Some entries are hidden');
  await expect(main(page)).not.toContainText('payments');
  await link(page, 'Overview').press('Enter');
  await expect(main(page)).toContainText('No problems found in what your token can read');
  await link(page, 'ACLs').press('Enter');
  await expect(main(page)).toContainText("lacks permission 'acl:read'");
  await press(page, 'Signed in: Web deployments');
  await press(page, 'Sign out');
  await expect(main(page)).toContainText('You are not signed in');
  expect(await clusters.secured.get(`/v1/acl/token/${webAccessor}`)).toMatchObject({ SecretID: webSecret });
});

test('a value is gone as soon as the token changes, before the agent has responded', async ({ page, clusters }) => {
  await openSecured(page, clusters, 'dc1/kv/payments/password/edit');
  await expect(main(page)).toContainText('hunter2');
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/\/v1\/(kv|txn)/, (route) => released.then(() => route.continue()));
  await press(page, 'Signed in');
  await enterSecret(page, webSecret);
  await expect(main(page)).not.toContainText('hunter2');
  release();
  await expect(main(page)).toContainText('Permission denied');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('a read-only token is offered no change, and its deletion is reported', async ({ page, clusters }) => {
  const reader = await createToken(clusters, 'builtin/global-read-only');
  await openSecured(page, clusters, `dc1/acls/tokens/${webAccessor}`, reader.SecretID);
  await expect(main(page)).toContainText('Hidden without acl:write');
  await expect(field(page, 'Description')).toBeDisabled();
  await expect(button(page, 'Delete')).toHaveCount(0);
  await clusters.secured.send('DELETE', `/v1/acl/token/${reader.AccessorID}`);
  await expect(main(page)).not.toContainText('Web deployments');
  await expect(main(page)).toContainText('Your token has expired or was deleted');
  await press(page, 'Continue without a token');
  await expect(main(page)).toContainText('You are not signed in');
});

test('a login by OIDC returns to its page, and signing out destroys its token', async ({ page, clusters }) => {
  await logIn(page, clusters);
  await expect(page).toHaveURL(/dc1\/services\?filter=w$/);
  expect(await page.evaluate(() => [localStorage.length, ...Object.keys(sessionStorage).sort()])).toEqual([
    0,
    'praetor.token',
    'praetor.tokenHome',
  ]);
  expect(await loginCount(clusters)).toBe(1);
  await press(page, 'Signed in');
  await press(page, 'Sign out');
  await expect.poll(() => loginCount(clusters)).toBe(0);

  await openSecured(page, clusters, 'oidc/callback?state=a&code=b', '');
  await expect(page.getByRole('dialog')).toContainText('No login was begun in this tab');
});

test('signing out destroys the token of a login that could not be read', async ({ page, clusters }) => {
  await page.route('**/v1/acl/token/self*', (route) => route.fulfill({ status: 500, body: 'No cluster leader' }));
  await logIn(page, clusters);
  await page.locator('.token-button').press('Enter');
  await press(page, 'Sign out');
  await expect.poll(() => loginCount(clusters)).toBe(0);
});

test('entering another secret destroys the token of a login', async ({ page, clusters }) => {
  await logIn(page, clusters);
  await press(page, 'Signed in');
  await enterSecret(page, webSecret);
  await expect.poll(() => loginCount(clusters)).toBe(0);
});

test('a token is created, explained, changed, cloned and deleted', async ({ page, clusters }) => {
  await openSecured(page, clusters, 'dc1/acls/tokens/create');
  await field(page, 'Description').fill('Builds');
  await press(page, 'Add web-team');
  await press(page, 'Add Service identity');
  await field(page, 'Service').fill('ci');
  await field(page, 'Datacenters').pressSequentially('dc1, dc2,');
  await press(page, 'Add Node identity');
  await field(page, 'Node').fill('ci-1');
  await press(page, 'Add Templated policy');
  await field(page, 'Name').fill('cache');
  await field(page, 'Expires after').fill('2h');
  const id = await create(page, 'Builds');
  const read = () => clusters.secured.get<{ SecretID: string }>(`/v1/acl/token/${id}`);
  const kept = {
    ExpirationTime: expect.any(String),
    ServiceIdentities: [{ ServiceName: 'ci', Datacenters: ['dc1', 'dc2'] }],
    NodeIdentities: [{ NodeName: 'ci-1', Datacenter: 'dc1' }],
    TemplatedPolicies: [{ TemplateName: 'builtin/service', TemplateVariables: { name: 'cache' } }],
  };
  const { SecretID } = await read();
  expect(await page.content()).not.toContain(SecretID);
  await press(page, 'Show secret');
  await expect(main(page)).toContainText(SecretID);

  const explain = card(page, 'Test a permission');
  await explain.getByLabel('Name').fill('web/private/a');
  await press(page, 'Explain');
  await expect(explain).toContainText(
    /Denied.*key_prefix "web\/private\/"denyDecidesPolicy web-config · Role web-team/,
  );
  await explain.getByLabel('Name').fill('web/port');
  await press(page, 'Explain');
  await expect(explain).toContainText('Allowed.');
  await press(page, 'Remove web-team');
  await press(page, 'Save');
  await expect(button(page, 'Discard')).toBeHidden();
  await expect(explain).toContainText('Denied.');
  expect(await read()).toMatchObject(kept);

  await press(page, 'Clone');
  await submit(page).press('Enter');
  await expect(page.locator('h1')).toHaveText('Clone of Builds');
  await remove(page, 'Tokens');
  await expect(row(page, 'Builds')).toHaveCount(1);
  await link(page, 'Builds').press('Enter');
  await clusters.secured.send('DELETE', `/v1/acl/token/${id}`);
  await expect(main(page)).toContainText('Not found');
});

test('rules are completed and checked, and a change by someone else is shown', async ({ page, clusters }) => {
  await openSecured(page, clusters, 'dc1/acls/policies/create');
  await field(page, 'Name').fill('jobs');
  await page.getByRole('textbox', { name: 'Rules' }).pressSequentially('key_p');
  await page.getByRole('option', { name: 'key_prefix' }).click();
  await page.keyboard.type('jobs/');
  await page.keyboard.press('Tab');
  await page.keyboard.type('all');
  await expect(main(page)).toContainText('Line 2: Instead of "all"');
  await press(page, 'Create');
  await expect(main(page)).toContainText('Invalid key_prefix policy');
  await expectAccessible(page);
  await rewrite(page.getByRole('textbox', { name: 'Rules' }), 'operator = "read"');
  await expect(main(page)).toContainText('No problem found');
  const target = `/v1/acl/policy/${await create(page, 'jobs')}`;
  expect(await clusters.secured.get(target)).toMatchObject({ Rules: 'operator = "read"' });

  await field(page, 'Description').fill('mine');
  await clusters.secured.put(target, { Name: 'jobs', Description: 'theirs' });
  await expect(main(page)).toContainText('changed this object while you were editing');
  await press(page, 'Save');
  await expect(card(page, 'What they changed').locator('ins')).toContainText(['theirs']);
  expect(await clusters.secured.get(target)).toMatchObject({ Description: 'theirs' });
  await expectAccessible(page);
  await press(page, 'Discard');
  await expect(field(page, 'Description')).toHaveValue('theirs');
  await remove(page, 'Policies');
});

test('a role is created with a policy that the search finds', async ({ page, clusters }) => {
  await openSecured(page, clusters, 'dc1/acls/roles/create');
  await field(page, 'Name').fill('auditors');
  await field(page, 'Search policies').fill('read-only');
  await expect(button(page, 'Add builtin/global-read-only')).toBeVisible();
  await page.keyboard.press('Enter');
  const id = await create(page, 'auditors');
  expect(await clusters.secured.get(`/v1/acl/role/${id}`)).toMatchObject({
    Policies: [{ Name: 'builtin/global-read-only' }],
  });
  await remove(page, 'Roles');
});

test('an auth method gets a binding rule, and replaces no other method', async ({ page, clusters }) => {
  await openSecured(page, clusters, 'dc1/acls/auth-methods/create');
  await field(page, 'Name').fill('company');
  await press(page, 'Create');
  await expect(main(page)).toContainText('The name “company” is in use');
  await field(page, 'Name').fill('jobs');
  await field(page, 'Type').selectOption('jwt');
  await rewrite(field(page, 'Configuration'), JSON.stringify({ OIDCDiscoveryURL: process.env.PRAETOR_ISSUER }));
  await create(page, 'jobs');
  await link(page, 'New binding rule').press('Enter');
  await field(page, 'Bind name').fill('web-team');
  await create(page, 'role: web-team');
  await expectAccessible(page);
  await link(page, 'jobs').press('Enter');
  await expect(card(page, 'Binding rules')).toContainText('role: web-teamEvery login');
  await press(page, 'Delete');
  await page.getByLabel('to confirm').fill('jobs');
  await page.keyboard.press('Enter');
  await expect(page.locator('h1')).toHaveText('Auth methods');
  expect(await clusters.secured.get('/v1/acl/auth-methods')).toMatchObject([{ Name: 'company' }]);
});

test('typing in a form does not sort the policies again', async ({ page, clusters }) => {
  await page.addInitScript(() => {
    function compare(name: string) {
      if (name.startsWith('counted')) performance.mark('compared');
      return 0;
    }
    Object.defineProperty(Intl.Collator.prototype, 'compare', { value: compare });
  });
  const comparisons = () => page.evaluate(() => performance.getEntriesByName('compared').length);
  const json = ['counted-1', 'counted-2'].map((Name) => ({ ID: Name, Name }));
  await page.route('**/v1/acl/policies?*', (route) => route.fulfill({ json }));
  await openSecured(page, clusters, 'dc1/acls/tokens/create');
  await expect(button(page, 'Add counted-1')).toBeVisible();
  const before = await comparisons();
  expect(before).toBeGreaterThan(0);
  await field(page, 'Description').pressSequentially('abc');
  expect(await comparisons()).toBe(before);
});

test('text that is typed during a save is kept', async ({ page, clusters }) => {
  const { ID } = JSON.parse(await clusters.secured.put('/v1/acl/policy', { Name: 'slow' }));
  await page.route(`**/v1/acl/policy/${ID}?*`, async (route) => {
    if (route.request().method() === 'PUT') await field(page, 'Description').fill('one two');
    await route.continue();
  });
  await openSecured(page, clusters, `dc1/acls/policies/${ID}`);
  await field(page, 'Description').fill('one');
  await press(page, 'Save');
  await expect.poll(() => clusters.secured.get(`/v1/acl/policy/${ID}`)).toMatchObject({ Description: 'one' });
  await expect(button(page, 'Save')).toBeEnabled();
  await expect(field(page, 'Description')).toHaveValue('one two');
  await expect(main(page)).not.toContainText('while you were editing');
  await remove(page, 'Policies');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('the token in use cannot be deleted, because the servers would reject that', async ({ page, clusters }) => {
  const { AccessorID } = await clusters.secured.get<{ AccessorID: string }>('/v1/acl/token/self');
  await openSecured(page, clusters, `dc1/acls/tokens/${AccessorID}`);
  await expect(button(page, 'Clone')).toBeVisible();
  await expect(button(page, 'Delete')).toHaveCount(0);
});

// The list is served by the test, because 10,000 writes would take most of the time of this file.
test('one of 10,000 tokens is found, and only the visible ones are rendered', async ({ page, clusters }) => {
  const json = Array.from({ length: 10_000 }, (_, n) => ({
    AccessorID: crypto.randomUUID(),
    ServiceIdentities: [{ ServiceName: `job-${n}` }],
  }));
  await page.route('**/v1/acl/tokens?*', (route) => route.fulfill({ json }));
  await openSecured(page, clusters, 'dc1/acls/tokens');
  await expect(main(page)).toContainText('10,000 of 10,000');
  expect(await row(page, 'job').count()).toBeLessThan(100);
  await page.getByRole('searchbox').pressSequentially('job-9876');
  await expect(row(page, 'job')).toHaveText([/service:job-9876/]);
});
