import { expect, test } from './fixtures';
import { button, card, link } from './locators';

test("a client agent's web UI shows the leader's load, and its own live log", async ({ page, clusters }) => {
  const samples = async () =>
    (await clusters.get<{ Samples: Record<string, number>[] }>('/v1/praetor/load/leader')).Samples;
  await clusters.send('DELETE', '/v1/kv/load');
  for (const figure of ['RpcRequests', 'CommitMilliseconds'])
    await expect.poll(async () => (await samples()).some((sample) => sample[figure])).toBe(true);
  await page.goto('dc1/load');
  await expect(page.getByText('The last hour of server-')).toBeVisible();
  await expect(card(page, 'Memory')).toContainText(/\d MiB/);
  await expect(page.locator('canvas')).toHaveCount(5);

  await link(page, 'Live log').click();
  const subscribed = page.waitForResponse(/loglevel=debug/);
  await page.getByLabel('Level').selectOption('debug');
  await subscribed;
  await clusters.get('/v1/catalog/service/only-in-the-log');
  await expect(card(page, 'Log of app-1')).toContainText('only-in-the-log');
});

test('a key and a service name the clients that ask for them', async ({ page, clusters }) => {
  const headers = { 'User-Agent': 'billing/2.1' };
  await fetch(`${clusters.url}/v1/kv/config/?recurse&index=1`, { headers });
  await fetch(`${clusters.url}/v1/health/service/payments`, { headers });

  await page.goto('dc1/kv/config/web/settings.json/edit');
  await button(page, 'Who reads this key').press('Enter');
  await expect(card(page, 'Who reads this key')).toContainText('billing/2.1config/*Watches');
  await page.goto('dc1/services/payments');
  await button(page, 'Who looks this service up').press('Enter');
  await expect(card(page, 'Who looks this service up')).toContainText(/billing\/2.1\d\d:/);
});
