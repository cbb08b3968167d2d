import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { buildAgentUrl, until } from './clusters/Clusters';
import { expect, openSecured, test } from './fixtures';
import { button, card, firstColumn, link, row, submit } from './locators';

async function act(page: Page, action: string, fields: Record<string, string> = {}) {
  await button(page, action).press('Enter');
  for (const [label, value] of Object.entries(fields))
    await page
      .getByRole('dialog')
      .getByLabel(new RegExp(`^${label}`))
      .fill(value);
  await submit(page).press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
}

test('the first line names the service that is down, why and since when', async ({ page, clusters }) => {
  const till = createServer((_, response) =>
    response.setHeader('Connection', 'close').end('\u001b[32m{"db":"up"}'),
  ).listen(0, '127.0.0.1');
  await once(till, 'listening');
  const { port } = till.address() as AddressInfo;
  const HTTP = `http://127.0.0.1:${port}/ready`;
  await clusters.put('/v1/agent/service/register', {
    Name: 'till',
    Address: '127.0.0.1',
    Port: port,
    Check: { HTTP, Interval: '1s' },
  });
  await page.goto('dc1/services/till/instances/app-1/till');
  await expect(card(page, 'Health checks')).toContainText('Output: { "db": "up" }');
  await expect(link(page, HTTP)).toHaveAttribute('href', HTTP);

  // Between two checks: one that is under way would fail for another reason, and the agent defers a change of output.
  await once(till, 'request');
  till.close();
  await link(page, 'Overview').press('Enter');
  const lines = card(page, 'Needs attention').getByRole('listitem');
  await expect(lines.first()).toHaveText(/^till is down: 0 of 1 passingconnection refused.*since .*\d\d:\d\d/);
  await expect(card(page, 'Needs attention')).toContainText('payments is degraded: 2 of 3');

  await lines.getByRole('link', { name: 'till', exact: true }).press('Enter');
  await link(page, `127.0.0.1:${port}`).press('Enter');
  await expect(firstColumn(page)).toHaveText(['till']);
  await expect(row(page, 'till')).toContainText('Down');

  await clusters.put('/v1/agent/service/deregister/till');
  await link(page, 'Overview').press('Enter');
  const lost = lines.filter({ hasText: 'till lost its last instance' });
  await expect(lost).toContainText('was failing');
  await lost.getByRole('button', { name: 'Dismiss' }).press('Enter');
  await submit(page).press('Enter');
  await expect(lost).toHaveCount(0);
});

test('an external service is registered and weighted, and its node is removed', async ({ page, clusters }) => {
  await page.goto('dc1/services');
  await act(page, 'Register', { 'Service name': 'mail', Address: 'smtp.example.com', Port: '25', Tags: 'eu, tls' });
  await firstColumn(page).getByRole('link', { name: 'mail-' }).press('Enter');
  await act(page, 'Set weight', { 'While passing': '7' });
  expect(await clusters.get('/v1/catalog/service/mail')).toMatchObject([
    { Address: 'smtp.example.com', ServicePort: 25, ServiceTags: ['eu', 'tls'], ServiceWeights: { Passing: 7 } },
  ]);
  await link(page, 'external-smtp-example-com').press('Enter');
  await act(page, 'Remove node');
  expect(await clusters.get('/v1/catalog/service/mail')).toEqual([]);
});

test('the instances of a client agent are changed from the web UI of another datacenter', async ({
  page,
  clusters,
}) => {
  await page.goto(`${buildAgentUrl(clusters.agent('dr-1'))}/ui/dc1/services`);
  await act(page, 'Register', { 'Service name': 'cart', Address: '127.0.0.1', Port: '1', Node: 'app-1' });
  const id = 'cart-127.0.0.1-1';
  await link(page, id).press('Enter');
  await act(page, 'Set weight', { 'While passing': '7' });
  await expect(card(page, 'Registration')).toContainText('7 when passing');
  await act(page, 'Start maintenance', { Reason: 'draining' });
  expect(await clusters.get('/v1/agent/checks')).toMatchObject({
    [`service:${id}`]: { Type: 'tcp' },
    [`_service_maintenance:${id}`]: { Notes: 'draining' },
  });
  await act(page, 'Deregister');
  expect(await clusters.send('GET', '/v1/agent/services')).not.toContain(id);
});

// Serf with the tags of Consul simulates an agent of Consul.
test('for an agent of Consul the web UI gives the command', { tag: '@full' }, async ({ page, clusters }) => {
  const { address } = clusters.agent('app-1');
  const tags = ['role=node', 'dc=dc1', 'build=1.16.4:f8cda0a9', 'vsn=2', 'id=01d00000-0000-4000-8000-000000000001'];
  const rpc = `-rpc-addr=${address}:7373`;
  const serf = spawn(
    'serf',
    [
      'agent',
      '-node=old-1',
      `-bind=${address}:7946`,
      `-join=${address}:8301`,
      rpc,
      ...tags.map((tag) => `-tag=${tag}`),
    ],
    { stdio: 'ignore' },
  );
  try {
    await page.goto('dc1/nodes/old-1');
    await button(page, 'Start maintenance').press('Enter');
    await submit(page).press('Enter');
    await expect(page.getByRole('dialog')).toContainText('consul maint -enable');
    execFileSync('serf', ['leave', rpc]);
    await until('old-1 has left', async () => (await clusters.get('/v1/catalog/node/old-1')) === null);
  } finally {
    serf.kill('SIGKILL');
  }
});

test('a rule lists what it matches, a key who can read it, and a reader cannot edit', { tag: '@full' }, async ({
  page,
  context,
  clusters,
}) => {
  const { secured } = clusters;
  await secured.putKeys([
    ['till/port', '80'],
    ['till-worker/password', 'secret'],
  ]);
  const policy = JSON.parse(
    await secured.put('/v1/acl/policy', { Name: 'till', Rules: 'key_prefix "till" { policy = "read" }' }),
  );
  const token = JSON.parse(
    await secured.put('/v1/acl/token', { Description: 'Cashiers', Policies: [{ ID: policy.ID }] }),
  );
  await openSecured(page, clusters, `dc1/acls/policies/${policy.ID}`);
  await expect(card(page, 'Matching names')).toContainText('1 key outside the folder, such as till-worker/password');

  await openSecured(page, clusters, 'dc1/kv/till-worker/password/edit');
  await button(page, 'Check all tokens').press('Enter');
  await expect(card(page, 'Who can read')).toContainText('Cashiers');
  await expect(card(page, 'Who can read')).not.toContainText('Web deployments');

  const reader = await context.newPage();
  await openSecured(reader, clusters, 'dc1/kv/till/port/edit', token.SecretID);
  await expect(reader.getByRole('textbox', { name: 'Value' })).not.toBeEditable();
  for (const target of [`acl/token/${token.AccessorID}`, `acl/policy/${policy.ID}`, 'kv/till?recurse'])
    await secured.send('DELETE', `/v1/${target}`);
});

test('a lock is found by its holder, and a key by its value', async ({ page }) => {
  await page.goto('dc1/locks?filter=db-1');
  await expect(page.getByRole('listitem')).toContainText('postgres-leader');
  await link(page, 'service/postgres/leader').press('Enter');
  await card(page, 'Keys').getByRole('searchbox').fill('newCheckout');
  await button(page, 'Search in values').press('Enter');
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText(['config/web/settings.json']);
});

test('a long name is whole on a phone, and the Chinese words have one meaning', { tag: '@full' }, async ({
  page,
  clusters,
}) => {
  const name = 'checkout-notification-worker-eu-west';
  await clusters.put('/v1/agent/service/register', { Name: name, Meta: { team: 'alerts' } });
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('dc1/services?group=team');
  await expect(firstColumn(page).first()).toHaveText(name);
  expect(await link(page, name).evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);

  await page.goto(`dc1/services/${name}/instances/app-1/${name}`);
  await button(page, '切换到中文').press('Enter');
  await expect(card(page, '健康检查')).toContainText('Agent 上报');
  await expect(page.locator('body')).not.toContainText(/注销|代理/);
  await act(page, '移除实例');
});

test('a prepared query is run', { tag: '@full' }, async ({ page }) => {
  await page.goto('dc1/queries');
  await button(page, 'Run').press('Enter');
  await expect(page.getByRole('dialog')).toContainText('10.0.1.13:6379, 10.0.1.14:6379');
});
