import { expect, expectAccessible, expectLoaded, test } from './fixtures';
import { button, firstColumn, link, row, submit } from './locators';

test('the palette jumps to a service, a node and a key', async ({ page }) => {
  await page.goto('dc1/overview');
  const jumps = [
    ['pymnts', 0, 'services/payments'],
    ['db-', 1, 'nodes/db-2'],
    ['10.0.1.11', 0, 'nodes/app-3'],
    ['snapshot', 0, 'servers'],
    ['t49/flag-99', 0, 'kv/tenants/t49/flag-99/edit'],
  ] as const;
  for (const [typed, steps, path] of jumps) {
    await expectLoaded(page);
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').fill(typed);
    await expectLoaded(page);
    if (steps) await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(`dc1/${path}`);
  }
  await button(page, 'Jump to').click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.mouse.click(5, 500);
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('another datacenter opens in the same section', async ({ page }) => {
  await page.goto('dc1/services/web');
  await button(page, 'Datacenter dc1').click();
  await button(page, 'dc2 Reachable').click();
  await expect(firstColumn(page)).toHaveText(['backup', 'consul']);
});

test('a name that the agent would redirect or reject opens its own service', async ({ page, clusters }) => {
  const Name = 'x\u202e/../redis';
  await clusters.put('/v1/agent/service/register', { Name });
  await page.goto('dc1/services');
  await link(page, Name).click();
  await expect(firstColumn(page)).toHaveText([Name]);
  await link(page, Name).click();
  await page.reload();
  await button(page, 'Deregister').click();
  await submit(page).click();
  await expect(page.getByRole('main')).toContainText('has no instances');
});

test('theme and language are kept', async ({ page }) => {
  await page.goto('dc1/services');
  await button(page, 'Switch to dark theme').click();
  await button(page, '切换到中文').click();
  await page.reload();
  await expect(row(page, 'payments')).toContainText('部分异常');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
});

// A proxy may demand a token although the agent has no access control. acl.spec.ts tests an agent that has it.
test('a missing permission asks for a token, which survives a reload, and the tab only on request', async ({
  page,
}) => {
  await page.route('**/v1/praetor/summary*', (route) =>
    route.request().headers()['x-consul-token'] === 's3cret'
      ? route.continue()
      : route.fulfill({ status: 403, body: "Permission denied: token lacks permission 'node:read'" }),
  );
  await page.goto('dc1/services');
  await expect(page.getByRole('main')).toContainText('node:read');
  await expectAccessible(page);
  for (const isRemembered of [false, true]) {
    await button(page, 'Enter a token').click();
    await page.getByLabel('Secret ID').fill('s3cret');
    await page.getByLabel('Remember').setChecked(isRemembered);
    await submit(page).click();
    await expect(row(page, 'payments')).toBeVisible();
    expect(await page.evaluate(() => JSON.stringify(localStorage).includes('s3cret'))).toBe(isRemembered);
    await page.reload();
    await expect(row(page, 'payments')).toBeVisible();
    await button(page, 'Token in use').click();
    await button(page, 'Forget').click();
    await expect(button(page, 'Enter a token')).toBeVisible();
  }
});

test('a remembered token that one tab forgets is forgotten in the others', async ({ page, context }) => {
  await page.addInitScript(() => localStorage.setItem('praetor.token', 's3cret'));
  await page.goto('dc1/nodes');
  await expect(button(page, 'Token in use')).toBeVisible();
  const [other] = await Promise.all([context.waitForEvent('page'), page.evaluate(() => void open(location.href))]);
  await button(other, 'Token in use').click();
  await button(other, 'Forget').click();
  await expect(button(page, 'Token in use')).toBeHidden();
});

test('access control is in the navigation only when the agent has it', async ({ page }) => {
  await page.goto('dc1/acls/tokens');
  await expect(page.locator('h1')).toHaveText('Page not found');
  await expect(link(page, 'ACLs')).toHaveCount(0);
});
