import type { Request } from '@playwright/test';
import { registerFleet, setFleetCheck } from './clusters/fleet';
import { expect, test } from './fixtures';
import { card, connection, firstColumn, link, row } from './locators';

test('a check that fails shows in two open pages', async ({ page, context, clusters }) => {
  const overview = await context.newPage();
  await overview.goto('dc1/overview');
  await expect(card(overview, 'Recent changes')).toBeVisible();
  await page.goto('dc1/services/web');
  await page.getByRole('searchbox').fill('canary');
  await expect(row(page, 'web-4')).toContainText('Passing');

  await clusters.put('/v1/agent/check/fail/service:web-4?note=out+of+memory');
  await expect(row(page, 'web-4')).toContainText(/Critical.*out of memory/);
  await expect(card(overview, 'Needs attention')).toContainText('out of memory');

  await clusters.put('/v1/agent/check/pass/service:web-4');
  await expect(card(page, 'Health')).toContainText('4 passing');
  await expect(page.getByRole('searchbox')).toBeFocused();
});

test('a page without a connection keeps its content, says so, and recovers', async ({ page, context }) => {
  await page.goto('dc1/services');
  await expect(row(page, 'payments')).toBeVisible();
  await expect(connection(page)).toHaveText('Live');
  await context.setOffline(true);
  await expect(connection(page)).toHaveText('Disconnected');
  await expect(page.getByRole('alert')).toContainText('Not up to date since');
  await expect(row(page, 'payments')).toBeVisible();
  await context.setOffline(false);
  await expect(connection(page)).toHaveText('Live');
});

test('a page that was left and a hidden tab hold no blocking query', async ({ page }) => {
  const open = new Set<Request>();
  page.on('request', (request) => request.url().includes('index=') && open.add(request));
  page.on('requestfinished', (request) => open.delete(request));
  page.on('requestfailed', (request) => open.delete(request));
  const blocked = () => [...open].map((request) => new URL(request.url()).pathname);
  // Playwright keeps every tab visible.
  const setHidden = (isHidden: boolean) =>
    page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    }, isHidden);

  await page.goto('dc1/services');
  await expect.poll(blocked).toEqual(['/v1/praetor/summary']);
  await link(page, 'redis').click();
  await expect.poll(blocked).toEqual(['/v1/health/service/redis']);
  await setHidden(true);
  await expect.poll(blocked).toEqual([]);
  await setHidden(false);
  await expect.poll(blocked).toEqual(['/v1/health/service/redis']);
});

test("a long list renders few rows, and keeps the reader's place through an update and the Back button", async ({
  page,
  clusters,
}) => {
  const remove = await registerFleet(clusters, 500);
  await page.goto('dc1/services/fleet');
  await expect(page.getByText('500 passing')).toBeVisible();
  expect(await firstColumn(page).count()).toBeLessThan(100);
  await page.evaluate(() => scrollTo(0, 250 * 44));
  const place = link(page, 'fleet-250');
  await expect(place).toBeInViewport();
  const before = await place.boundingBox();

  // These instances move from below the window to above it.
  await clusters.transact([497, 498, 499].map((n) => setFleetCheck(n, 'critical')));
  await expect(page.getByText('3 critical')).toBeVisible();
  await expect.poll(() => place.boundingBox()).toEqual(before);

  await place.click();
  await expect(card(page, 'Registration')).toBeVisible();
  await page.goBack();
  await expect(place).toBeInViewport();
  await remove();
});
