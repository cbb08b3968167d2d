import { buildAgentUrl } from './clusters/Clusters';
import { expect, test } from './fixtures';
import { button, submit } from './locators';

for (const [address, actions] of [
  ['nodes/app-1', ['Start maintenance', 'End maintenance']],
  ['services/twin/instances/app-1/twin', ['Start maintenance', 'Deregister']],
] as const) {
  test(`changes of ${address} reach its agent when a load balancer sends them to another`, async ({
    page,
    clusters,
  }) => {
    const other = buildAgentUrl(clusters.agent('server-1'));
    if (address.includes('twin')) await clusters.put('/v1/agent/service/register', { Name: 'twin' });
    await page.route(/maintenance|deregister|agent-command/, async (route) => {
      const request = route.request();
      const headers = { ...request.headers(), 'x-forwarded-host': new URL(clusters.url).host };
      await route.fulfill({
        response: await route.fetch({ url: request.url().replace(clusters.url, other), headers }),
      });
    });
    await page.goto(`dc1/${address}`);
    for (const action of actions) {
      await button(page, action).click();
      await submit(page).click();
      await expect(page.getByRole('dialog')).toHaveCount(0);
      expect((await clusters.send('GET', '/v1/agent/checks')).includes('_maintenance')).toBe(action === actions[0]);
      expect(await clusters.get(`${other}/v1/agent/checks`)).toEqual({});
    }
  });
}
