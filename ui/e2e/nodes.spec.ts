import { expect, test } from './fixtures';
import { button, card, firstColumn, link, row, submit } from './locators';

test('nodes are found by role and metadata, and show their services and round-trip times', async ({ page }) => {
  await page.goto('dc1/nodes');
  await expect(row(page, 'Leader')).toContainText(/server-\d/);
  await page.getByLabel('Role').selectOption('client');
  await expect(firstColumn(page)).toHaveText(['app-1']);
  await page.getByLabel('Role').selectOption('');
  await page.getByRole('searchbox').fill('rack=r4');
  await expect(firstColumn(page)).toHaveText(['db-1']);
  await link(page, 'db-1').click();
  await page.getByRole('main').getByRole('link', { name: 'Services' }).click();
  await expect(firstColumn(page)).toHaveText(['postgres-1', 'redis-1']);
  await link(page, 'Round trips').click();
  await expect(row(page, 'db-2')).toContainText('1.2 ms');
});

test('external checks are turned on, and a check that may not run says why', async ({ page, clusters }) => {
  await clusters.put('/v1/catalog/register', {
    Node: 'managed',
    Address: '192.0.2.1',
    NodeMeta: { 'external-node': 'true' },
    Check: { Name: 'port', Definition: { TCP: '192.0.2.1:5432', Interval: '1s' } },
  });
  await page.goto('dc1/nodes');
  await button(page, 'External checks').click();
  await expect(card(page, 'Check definitions')).toContainText('TCP 192.0.2.1:5432');
  await page.getByLabel('Allowed networks').fill('10.20.0.0/16');
  await submit(page).click();
  await link(page, 'managed').click();
  await expect(card(page, 'Health checks')).toContainText('The servers may not probe 192.0.2.1');
  await clusters.put('/v1/praetor/external-checks', {});
  await clusters.put('/v1/catalog/deregister', { Node: 'managed' });
});

test('a passing node says that a service on it fails', async ({ page }) => {
  await page.goto('dc1/nodes/app-3/metadata');
  await expect(page.locator('main .badge')).toHaveText(['Passing', '1 failing service check']);
});

for (const [node, kind] of [
  ['app-1', 'the node of this agent'],
  ['app-2', 'a node without an agent'],
]) {
  test(`${kind} is put into maintenance and back with the keyboard`, async ({ page, clusters }) => {
    const passing = () => clusters.send('GET', '/v1/health/service/web?passing');
    await page.goto(`dc1/nodes/${node}`);
    await button(page, 'Start maintenance').press('Enter');
    await page.keyboard.type('new kernel\n');
    await expect(card(page, 'Health checks')).toContainText('new kernel');
    await expect.poll(passing).not.toContain(node);
    await expect(button(page, 'End maintenance')).toBeFocused();
    await page.keyboard.press('Enter');
    await submit(page).press('Enter');
    await expect.poll(passing).toContain(node);
  });
}

test('invalidating a session says that its keys are deleted, and deletes them', async ({ page, clusters }) => {
  const { ID } = JSON.parse(
    await clusters.put('/v1/session/create', {
      Name: 'nightly',
      Node: 'db-2',
      NodeChecks: ['disk'],
      Behavior: 'delete',
    }),
  );
  await clusters.put(`/v1/kv/jobs/nightly?acquire=${ID}`, 'db-2');
  await page.goto('dc1/nodes/db-2/lock-sessions');
  await button(page, 'Invalidate').click();
  await expect(page.getByRole('dialog')).toContainText(/nightly.*is deleted/);
  await submit(page).click();
  await expect(page.getByRole('log')).toContainText('nightly is invalidated');
  await expect(page.getByText('No sessions')).toBeVisible();
  await expect(clusters.get('/v1/kv/jobs/nightly')).rejects.toThrow('404');
});

test('a node shows the version of Praetor, and not the version of Consul that it implements', async ({
  page,
  clusters,
}) => {
  const { Revision } = (await clusters.get<{ Config: { Revision: string } }>('/v1/agent/self')).Config;
  await page.goto('dc1/nodes');
  await expect(row(page, 'app-1')).toContainText(Revision);
  await page.goto('dc1/nodes/app-1/health-checks');
  await expect(page.getByText(`Version ${Revision}`)).toBeVisible();
});
