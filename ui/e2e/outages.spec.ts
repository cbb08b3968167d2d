import { until } from './estate/Estate';
import { expect, expectAccessible, test } from './fixtures';
import { card, connection, link, row } from './locators';

// These tests kill agents, so they run after all others.

test('a datacenter whose servers are gone is shown as unreachable', async ({ page, estate }) => {
  await page.goto('dc1/datacenters');
  await expect(row(page, 'dc2')).toContainText('Reachable');
  process.kill(estate.agent('dr-1').pid, 'SIGKILL');
  await expect(row(page, 'dc2')).toContainText('Unreachable');
  await link(page, 'dc2').click();
  await expect(page.getByRole('heading', { name: 'Datacenter unreachable' })).toBeVisible();
});

test('the console follows a killed leader, and still shows the catalog when the quorum is lost', async ({
  page,
  estate,
}) => {
  await page.goto('dc1/servers');
  await expect(card(page, 'Servers')).toContainText('Tolerates the failure of 1 server');
  const first = await estate.leader();
  process.kill(first.pid, 'SIGKILL');
  await expect(card(page, 'Gossip pool')).toContainText(first.name);
  await expect(row(page, first.name)).toContainText('Unhealthy');
  await expect(row(page, 'Leader')).not.toContainText(first.name);
  await expect(card(page, 'Servers')).toContainText('Tolerates no failure');
  await expect(connection(page)).toHaveText('Live');

  await until('the second leader is killed', async () => process.kill((await estate.leader()).pid, 'SIGKILL'));
  await expect(connection(page)).toHaveText('No leader');
  await expect(card(page, 'Servers')).toContainText('2 of these servers must run');
  await page.goto('dc1/services');
  await expect(row(page, 'payments')).toBeVisible();
  await expect(page.getByRole('alert')).toContainText('elect a leader');
  await expectAccessible(page);
});
