import { execSync } from 'node:child_process';
import { expect, test } from './fixtures';
import { button, card, firstColumn, link, row, submit } from './locators';

test('the first page leads to the failing instance and says why it fails', async ({ page }) => {
  await page.goto('/');
  await expect(page).toHaveURL(/\/ui\/dc1\/overview$/);
  await expect(page.getByRole('link', { name: /^23 Instances 1 critical 1 warning 21 passing/ })).toBeVisible();
  await card(page, 'Needs attention').getByRole('link', { name: 'payments-2' }).click();
  await expect(page.locator('h1')).toHaveText('payments-2');
  await expect(card(page, 'Health checks').getByRole('listitem').first()).toContainText('connection refused');
  await expect(card(page, 'Registration')).toContainText('10.0.1.11:9100');
  await expect(card(page, 'Metadata')).toContainText('4f2a9c1');
});

test('services are searched, filtered and sorted, and the address keeps the choice', async ({ page }) => {
  await page.goto('dc1/services');
  await expect(firstColumn(page).first()).toHaveText('payments');
  await expect(row(page, 'payments')).toContainText('2/3 passing');
  const filters = [
    ['State', 'warning', 'payments', 'postgres'],
    ['Tag', 'cache', 'redis'],
    ['Kind', 'ingress-gateway', 'ingress'],
  ] as const;
  for (const [name, choice, ...services] of filters) {
    await page.getByRole('combobox', { name }).selectOption(choice);
    await expect(firstColumn(page)).toHaveText(services);
    await page.getByRole('combobox', { name }).selectOption('');
  }
  await page.getByLabel('Source').selectOption('nomad');
  await page.getByRole('button', { name: 'Service', exact: true }).click();
  await page.reload();
  await expect(firstColumn(page)).toHaveText(['checkout', 'payments']);
  await page.keyboard.type('/PCI');
  await expect(firstColumn(page)).toHaveText(['payments']);
  await page.keyboard.type('x');
  await link(page, 'Clear search and filters').click();
  await expect(row(page, 'redis')).toBeVisible();
});

test('the curl and dig commands of a page run, and a DNS name is copied', async ({ page }) => {
  await page.goto('dc1/services/redis');
  await card(page, 'DNS names').getByRole('button', { name: 'Copy' }).first().click();
  await page.getByRole('searchbox').press('Control+v');
  await expect(page.getByRole('searchbox')).toHaveValue('redis.service.dc1.consul');

  const run = async (program: RegExp) =>
    execSync(await page.locator('dialog pre', { hasText: program }).innerText(), {
      encoding: 'utf8',
      stdio: 'pipe',
      env: { ...process.env, no_proxy: '*' },
    });
  await button(page, 'API request').press('Enter');
  expect(JSON.parse(await run(/^curl/))).toHaveLength(2);
  expect(await run(/^dig/)).toContain('6379 db-1.node.dc1.consul');

  await page.goto('dc1/services/redis/instances/db-2/redis-2/health-checks');
  await button(page, 'API request').press('Enter');
  expect(JSON.parse(await run(/^curl/))).toMatchObject([{ Service: { ID: 'redis-2' } }]);
});

test('a service has the configured dashboard link, and charts through the metrics proxy', async ({ page }) => {
  await page.goto('dc1/services/payments');
  await expect(link(page, 'Dashboard')).toHaveAttribute(
    'href',
    'https://grafana.example.com/d/1?service=payments&dc=dc1',
  );
  await expect(page.getByRole('img', { name: 'Requests per second' })).toBeVisible();
  await page.goto('dc1/services/redis');
  await expect(card(page, 'Requests per second')).toContainText('no samples');
});

for (const owner of ['agent', 'catalog']) {
  test(`an instance of the ${owner} with any characters in its names is put into maintenance and deregistered`, async ({
    page,
    clusters,
  }) => {
    const name = `<b>${owner}/支付 50%2F?#`;
    const ID = `${name}&1`;
    if (owner === 'agent') await clusters.put('/v1/agent/service/register', { Name: name, ID });
    else
      await clusters.put('/v1/catalog/register', {
        Node: 'edge-1',
        SkipNodeUpdate: true,
        Service: { Service: name, ID },
      });
    const passing = () => clusters.get(`/v1/health/service/${encodeURIComponent(name)}?passing`);

    await page.goto('dc1/services');
    await link(page, name).click();
    await link(page, ID).click();
    await page.reload();
    await button(page, 'Start maintenance').click();
    await submit(page).click();
    await expect.poll(passing).toHaveLength(0);
    await button(page, 'End maintenance').click();
    await submit(page).click();
    await expect.poll(passing).toHaveLength(1);

    await button(page, 'Deregister').click();
    await expect(page.getByRole('dialog')).toContainText(ID);
    await submit(page).click();
    await expect(page.getByText(`${name} has no instances in dc1`)).toBeVisible();
  });
}

test('a new instance says why it is critical before its check has a result', async ({ page, clusters }) => {
  await clusters.put('/v1/agent/service/register', { Name: 'fresh', Check: { TTL: '1h' } });
  try {
    await page.goto('dc1/services');
    await expect(row(page, 'fresh')).toContainText('A new check is critical until it passes');
    await link(page, 'fresh').click();
    await expect(card(page, 'Health')).toContainText('A new check is critical until it passes');
  } finally {
    await clusters.put('/v1/agent/service/deregister/fresh');
  }
});
