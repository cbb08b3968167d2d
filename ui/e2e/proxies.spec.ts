import { urlOf } from './estate/Estate';
import { expect, test } from './fixtures';
import { button, submit } from './locators';

for (const [address, action] of [
  ['nodes/app-1', 'Start maintenance'],
  ['services/web/instances/app-1/web-4', 'Start maintenance'],
  ['services/web/instances/app-1/web-4', 'Deregister'],
] as const) {
  test(`"${action}" on ${address} is refused when a load balancer sends it to another agent`, async ({
    page,
    estate,
  }) => {
    const other = urlOf(estate.agent('server-1'));
    await page.route(/maintenance|deregister/, async (route) => {
      const request = route.request();
      const headers = { ...request.headers(), 'x-forwarded-host': new URL(estate.url).host };
      await route.fulfill({ response: await route.fetch({ url: request.url().replace(estate.url, other), headers }) });
    });
    await page.goto(`dc1/${address}`);
    await button(page, action).click();
    await submit(page).click();
    await expect(page.getByRole('dialog')).toContainText('dc1/app-1 reached another agent');
    expect(await estate.get(`${other}/v1/agent/checks`)).not.toHaveProperty('_node_maintenance');
  });
}
