import type { Page } from '@playwright/test';
import { buildAgentUrl, until } from './clusters/Clusters';
import { expect, expectAccessible, test } from './fixtures';
import { button, card, connection, link, row, submit } from './locators';

/** The name must be exact, because the page can also have the card "Lost servers". */
const servers = (page: Page) => page.getByRole('region', { name: 'Servers', exact: true });

/** An outage ranks above a lost server, which may therefore be beyond the first lines. */
async function expectLostServer(page: Page, first: RegExp) {
  const findings = card(page, 'Needs attention');
  await expect(findings).toHaveText(first);
  await expect(async () => {
    const more = findings.getByRole('button', { name: /more/ });
    if (await more.isVisible()) await more.press('Enter');
    expect(await findings.textContent()).toMatch(
      /Server server-\d is lost2 of 3 servers remain: one more failure will cause an outage/,
    );
  }).toPass();
}

// These tests kill agents, so they run after all others.

test('a move of keys outlasts an election, and is undone', async ({ page, clusters }) => {
  const entries = Array.from({ length: 200 }, (_, n): [string, string] => [`election/a/${1000 + n}`, `${n}`]);
  await clusters.putKeys(entries);
  const leader = await clusters.leader();
  const list = () => clusters.get<string[]>('/v1/kv/election/?keys');
  await page.goto('dc1/kv/election/a/');
  await button(page, 'Move').press('Enter');
  await page.getByLabel('Destination').fill('election/b');
  let transactions = 0;
  await page.route('**/v1/txn*', async (route) => {
    if (++transactions === 2) process.kill(leader.pid, 'SIGSTOP');
    await route.continue();
  });
  try {
    await button(page, 'Move 200 keys').click();
    await expect(page.getByText('Moved 200 keys')).toBeVisible();
    expect((await clusters.leader()).name).not.toBe(leader.name);
  } finally {
    process.kill(leader.pid, 'SIGCONT');
  }
  expect(await list()).toEqual(entries.map(([key]) => key.replace('/a/', '/b/')));
  await button(page, 'Undo').click();
  await expect.poll(list).toEqual(entries.map(([key]) => key));
  await clusters.send('DELETE', '/v1/kv/election/?recurse');
});

test('a datacenter whose servers are gone is shown as unreachable', async ({ page, clusters }) => {
  await page.goto('dc1/datacenters');
  await expect(row(page, 'dc2')).toContainText('Reachable');
  process.kill(clusters.agent('dr-1').pid, 'SIGKILL');
  await expect(row(page, 'dc2')).toContainText('Unreachable');
  await link(page, 'dc2').click();
  await expect(page.getByRole('heading', { name: 'Datacenter unreachable' })).toBeVisible();
  await page.goto('dc1/overview');
  await expect(card(page, 'Needs attention')).toContainText('Datacenter dc2 is unreachable');
});

test('the web UI follows a killed leader, and names the outage before the lost server', async ({ page, clusters }) => {
  await page.goto('dc1/servers');
  await expect(servers(page)).toContainText('Tolerates the failure of 1 server');
  const first = await clusters.leader();
  for (const Name of ['cron', 'ntp'])
    await clusters.put(`${buildAgentUrl(first)}/v1/agent/service/register`, {
      Name,
      Check: { TTL: '1h', Status: 'passing' },
    });
  process.kill(first.pid, 'SIGKILL');
  await expect(card(page, 'Gossip pool')).toContainText(first.name);
  await expect(row(page, first.name)).toContainText('Unhealthy');
  await expect(row(page, 'Leader')).not.toContainText(first.name);
  await expect(servers(page)).toContainText('Cannot tolerate any server failure');
  await expect(card(page, 'Lost servers')).toContainText(`Server ${first.name} is lost`);
  await expect(connection(page)).toHaveText('Live');
  await link(page, 'Overview').press('Enter');
  await expectLostServer(page, /^cron is down/);
});

test('a dead instance and its node are removed, and the overview still names what was lost', { tag: '@full' }, async ({
  page,
  clusters,
}) => {
  await page.goto('dc1/services/cron');
  await link(page, 'cron').press('Enter');
  await expect(card(page, 'Health checks')).toContainText('Unknown: the agent is down');
  await button(page, 'Deregister').press('Enter');
  await submit(page).press('Enter');
  await expect(page.getByRole('main')).toContainText('cron has no instances');

  await link(page, 'Overview').press('Enter');
  await page.getByRole('link', { name: /^Node server-\d is failing/ }).press('Enter');
  await button(page, 'Remove node').press('Enter');
  await submit(page).press('Enter');
  await expect.poll(() => clusters.get('/v1/status/peers')).toHaveLength(2);
  await expect.poll(() => clusters.get('/v1/catalog/service/ntp')).toEqual([]);
  await page.goto('dc1/overview');
  await expect(row(page, 'server-')).toHaveCount(2);
  await expectLostServer(page, /^ntp lost its last instance/);
});

test('without a leader the web UI says since when, and still shows the catalog', async ({ page, clusters }) => {
  await page.goto('dc1/servers');
  await until('the second leader is killed', async () => process.kill((await clusters.leader()).pid, 'SIGKILL'));
  await expect(connection(page)).toHaveText('No leader');
  await expect(servers(page)).toContainText('2 of these servers must run');
  await page.goto('dc1/services');
  await expect(row(page, 'payments')).toBeVisible();
  await expect(page.getByRole('alert')).toContainText(/dc1 has had no leader since .*\d\d:\d\d.*elect a leader/);
  await expectAccessible(page);
});

test('the topology does not need the leader, which has the traffic', { tag: '@full' }, async ({ clusters }) => {
  expect(await clusters.get('/v1/praetor/mesh/topology')).toHaveProperty('Edges');
});
