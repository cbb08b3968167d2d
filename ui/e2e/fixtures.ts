import { AxeBuilder } from '@axe-core/playwright';
import { test as base, expect, type Page } from '@playwright/test';
import { Clusters, managementSecret } from './clusters/Clusters';

export { expect };

/** Every test fails on an exception, a console error (which a violation of the CSP is) or a request to another host. */
export const test = base.extend<{ clusters: Clusters }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies of a fixture from this pattern.
  clusters: ({}, use) => use(new Clusters(JSON.parse(process.env.PRAETOR_CLUSTERS ?? '[]'))),
  baseURL: ({ clusters }, use) => use(`${clusters.url}/ui/`),
  context: async ({ context, clusters }, use) => {
    const faults: string[] = [];
    context.on('weberror', (error) => faults.push(String(error.error().stack)));
    context.on('console', (message) => {
      // Chromium logs every response of the API that is not 2xx, such as the 404 of a key that does not exist.
      const isApiStatus =
        message.text().startsWith('Failed to load resource') && message.location().url.includes('/v1/');
      // A test may go offline before the browser has fetched the icon of the page.
      const isOffline = message.text().includes('ERR_INTERNET_DISCONNECTED');
      const isProviderIcon = message.location().url === `${process.env.PRAETOR_ISSUER}/favicon.ico`;
      if (message.type() === 'error' && !isApiStatus && !isOffline && !isProviderIcon) faults.push(message.text());
    });
    context.on('request', (request) => {
      const { hostname, origin } = new URL(request.url());
      if (
        hostname &&
        origin !== process.env.PRAETOR_ISSUER &&
        !clusters.agents.some((agent) => agent.address === hostname)
      )
        faults.push(`request to ${request.url()}`);
    });
    await use(context);
    expect(faults).toEqual([]);
  },
});

/** Opens a page of the agent that has access control, signed in with the secret unless it is empty. */
export async function openSecured(page: Page, clusters: Clusters, path: string, secret = managementSecret) {
  if (secret) await page.addInitScript((value) => localStorage.setItem('praetor.token', value), secret);
  await page.goto(`${clusters.secured.url}/ui/${path}`);
}

export async function expectLoaded(page: Page) {
  await expect(page.locator('h1')).toBeVisible();
  await expect(page.locator('[aria-busy="true"]')).toHaveCount(0);
}

/** axe finds nothing serious, and the page is no wider than the window. */
export async function expectAccessible(page: Page) {
  await expectLoaded(page);
  // Preloading would fetch the style sheets again; the legacy mode saves a second page for each run.
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .options({ preload: false, resultTypes: ['violations'] })
    .analyze();
  const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
  expect(
    serious.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html}: ${node.failureSummary}`)),
  ).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
}
