import type { Locator, Page } from '@playwright/test';
import { until } from './clusters/Clusters';
import { callApi, fetchApi, withTraffic } from './clusters/mesh';
import { expect, expectAccessible, test } from './fixtures';
import { card, link } from './locators';

const chart = (page: Page, name: string) => page.getByRole('application', { name });

const legend = (parent: Locator, label: string) => parent.locator('.u-series', { hasText: label }).locator('.u-value');

async function readMilliseconds(value: Locator) {
  const text = await value.innerText();
  return Number.parseFloat(text) * (text.endsWith(' s') ? 1000 : 1);
}

test.use({ baseURL: ({ clusters }, use) => use(`${clusters.mesh.url}/ui/dc1/`) });

test.afterEach(({ clusters }) => clusters.mesh.send('DELETE', '/v1/config/service-defaults/api'));

test('one slow call in ten shows in the 95th percentile and not in the median', async ({ page, clusters }) => {
  const { mesh } = clusters;
  await until('web reaches api', async () => (await callApi(mesh)) === 'v1');
  await page.goto(`http://${mesh.agent('mesh-2').address}:8500/ui/dc1/services/api`);
  const latency = chart(page, 'Latency');
  await withTraffic(mesh, '/sometimes-slow', async () => {
    // The slow calls take a second, and the proxies add a little.
    await expect(async () => {
      const [median, high] = await Promise.all(['p50', 'p95'].map((it) => readMilliseconds(legend(latency, it))));
      expect(high).toBeGreaterThan(750);
      expect(high).toBeLessThanOrEqual(1250);
      expect(median).toBeLessThan(100);
    }).toPass({ timeout: 90_000, intervals: [500] });
    await expect(legend(chart(page, 'Failed and denied calls'), 'Failed')).toHaveText('0%');
  });
  await mesh.put('/v1/config', { Kind: 'service-defaults', Name: 'api' });
  await expect(latency.getByTitle('Config entry service-defaults/api: Created')).toBeVisible();
  await expectAccessible(page);

  // The keys move the cursors of all three charts.
  const time = legend(chart(page, 'Calls per second'), 'Time');
  await latency.press('Home');
  await expect(page.locator('.u-cursor-x:not(.u-off)')).toHaveCount(3);
  await expect(time).toHaveText(await legend(latency, 'Time').innerText());

  await page.getByLabel('Calls to show').selectOption('To subset v1');
  await expect(page).toHaveURL(/calls=subset%3Av1/);
  await expect(legend(chart(page, 'Failed and denied calls'), 'Denied')).toHaveCount(0);
  await expect(legend(latency, 'Time')).toHaveText(/\d\d:/);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
});

test('denied calls have no latency', async ({ page, clusters: { mesh } }) => {
  const intention = '/v1/connect/intentions/exact?source=web&destination=api';
  await mesh.put(intention, { Action: 'deny' });
  try {
    await until('the call is denied', async () => (await callApi(mesh)) === 403);
    await page.goto('services/api');
    await withTraffic(mesh, '/', async () => {
      await expect(legend(chart(page, 'Failed and denied calls'), 'Denied')).toHaveText('100%');
      await expect(legend(chart(page, 'Latency'), 'p50')).toHaveText('–');
    });
  } finally {
    await mesh.put(intention, { Action: 'allow' });
  }
});

test('large text does not make the time of a chart cover its title', async ({ page, clusters: { mesh } }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto('services/api');
  await withTraffic(mesh, '/', () => expect(legend(chart(page, 'Latency'), 'Time')).toHaveText(/\d\d:/));
  const covered = await page.locator('.traffic-charts > div').evaluateAll((panels) =>
    panels.flatMap((panel) => {
      for (const text of panel.querySelectorAll<HTMLElement>('h3, h3 span, .u-legend')) text.style.fontSize = '20px';
      const title = new Range();
      title.selectNodeContents(panel.querySelector('h3') ?? panel);
      const time = panel.querySelector('.chart-time')?.getBoundingClientRect() ?? new DOMRect();
      const isCovered = [...title.getClientRects()].some(({ right, top }) => right > time.left && top < time.bottom);
      return isCovered ? [String(title)] : [];
    }),
  );
  expect(covered).toEqual([]);
});

test('the name of a sidecar is not cut off in a window of 1280 pixels', async ({ page, clusters: { mesh } }) => {
  await page.route('**/v1/health/connect/api?*', async (route) => {
    const body = await mesh.send('GET', '/v1/health/connect/api');
    await route.fulfill({ body: body.replaceAll('api-1-sidecar', 'recommendations-1-sidecar') });
  });
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto('services/api');
  const name = link(page, 'recommendations-1-sidecar-proxy');
  expect(await name.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});

test('a service without charts says why, unless it is outside the mesh', async ({ page }) => {
  await page.goto('services/web');
  await expect(card(page, 'Calls to web')).toContainText('no service has called this service through the mesh');

  await page.route('**/v1/praetor/mesh/traffic?*', async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), ProxyPrograms: ['envoy'] } }),
  );
  await expect(card(page, 'Calls to web')).toContainText('the sidecars of this service run envoy');
  await page.unrouteAll({ behavior: 'wait' });

  await page.goto('services/consul');
  await expect(card(page, 'DNS names')).toBeVisible();
  await expect(card(page, 'Calls to consul')).toHaveCount(0);
});

test('a TCP service shows connections, and the topology marks its edge', { tag: '@full' }, async ({
  page,
  clusters,
}) => {
  const { mesh } = clusters;
  await mesh.put('/v1/config', { Kind: 'service-defaults', Name: 'api', Protocol: 'tcp' });
  // The change of the protocol closes open connections. An HTTP proxy would remove this header.
  await until(
    'both proxies use TCP',
    async () => (await fetchApi(mesh, '/close')).headers.get('Connection') === 'close',
  );
  await withTraffic(mesh, '/close', async () => {
    await page.goto('services/api');
    await expect(card(page, 'Calls to api')).toContainText('HTTP errors are invisible');
    await expect(legend(chart(page, 'New connections per second'), 'Connections')).toHaveText(/^[1-9]/);
    await page.goto('mesh/topology');
    await expect(page.locator('.mesh-graph g.passing')).toHaveText(/\/s · TCPconnects/);
  });
});
