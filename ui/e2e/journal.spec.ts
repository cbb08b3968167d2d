import { webSecret } from './clusters/secured';
import { expect, openSecured, test } from './fixtures';
import { button, card, link, submit } from './locators';

test('the timeline says what changed before the page was opened, and a check says since when it fails', async ({
  page,
  clusters,
}) => {
  const agent = `http://${clusters.agent('app-1').address}:8500/v1/agent`;
  // A real check, of a port on which nothing listens.
  await clusters.put(`${agent}/service/register`, {
    Name: 'ledger',
    Check: { TCP: '127.0.0.1:1', Interval: '1s', Status: 'warning' },
  });
  await clusters.put('/v1/kv/ledger', '1');
  await clusters.send('DELETE', '/v1/kv/ledger');

  await page.goto('dc1/timeline');
  await page.getByLabel('Period').selectOption('Last 10 minutes');
  const events = card(page, 'Events').getByRole('listitem');
  await expect(events.filter({ hasText: 'Key ledger' })).toContainText(['Deleted', 'Created']);
  const failure = events.filter({ hasText: /Critical.*ledger.*connection refused/ });
  await expect(failure).toBeVisible();
  const time = await failure.locator('time').getAttribute('datetime');

  await events.filter({ hasText: 'Instance ledger' }).getByRole('link').press('Enter');
  await expect(page.getByText(/^since /).locator('time')).toHaveAttribute('datetime', time ?? '');
  await clusters.put(`${agent}/service/deregister/ledger`);
  await button(page, 'History').press('Enter');
  await expect(events.filter({ hasText: 'Instance ledger' })).toContainText(['Deleted', 'Created']);

  await page.goBack();
  await page.getByLabel('Topic').selectOption('Keys');
  await expect(events.first()).toContainText('Key ledger');
  await button(page, 'Older').press('Enter');
  await expect(button(page, 'Newer')).toBeVisible();
  await expect(link(page, 'ledger')).toHaveCount(0);
});

test('a node that goes away with 80 records is one row, and a failing check names no token', async ({
  page,
  clusters,
}) => {
  const { secured } = clusters;
  const Node = 'rack-9';
  const register = (n: number, Status: string) =>
    secured.put('/v1/catalog/register', {
      Node,
      Address: '10.9.0.1',
      Service: { Service: `shelf-${n}` },
      Check: { CheckID: `shelf-${n}`, Name: 'Ready', ServiceID: `shelf-${n}`, Status },
    });
  await Promise.all(Array.from({ length: 40 }, (_, n) => register(n, 'passing')));
  await register(0, 'critical');
  await secured.put('/v1/catalog/deregister', { Node });

  await openSecured(page, clusters, 'dc1/timeline');
  const rows = card(page, 'Events').getByRole('listitem').filter({ hasText: Node });
  await expect(rows.first()).toContainText(/DeletedNode rack-9.*and 36 more\. 80 related events.*by /);
  await expect(rows.nth(1)).toHaveText(/CriticalCheck shelf-0 · shelf-0 · rack-9$/);
  await button(page, '80 related events').press('Enter');
  await expect(rows.filter({ hasText: 'Deleted' })).toHaveCount(81);
});

test('a deletion that fills several pages does not give the count of one page as its total', async ({
  page,
  clusters,
}) => {
  await clusters.secured.putKeys(Array.from({ length: 1200 }, (_, n) => [`bulk/${n}`, '']));
  await clusters.secured.send('DELETE', '/v1/kv/bulk/?recurse');
  await openSecured(page, clusters, 'dc1/timeline?prefix=bulk/');
  const deletion = card(page, 'Events').getByRole('listitem').filter({ hasText: 'Deleted' });
  await expect(deletion).toContainText('999 related events on this page');
  await button(page, 'Older').press('Enter');
  await expect(deletion).toContainText('199 related events on this page');
  await expect(
    card(page, 'Events')
      .getByRole('button', { name: /^127 related events$/ })
      .first(),
  ).toBeVisible();
});

test("another's edit of a key is found, undone and purged", async ({ page, clusters }) => {
  const key = '/v1/kv/web/pool';
  await clusters.secured.send('PUT', `${key}?flags=18446744073709551615`, 'size = 40');
  await openSecured(page, clusters, 'dc1/kv/web/pool/edit');
  await button(page, 'History').press('Enter');
  await expect(card(page, 'Events')).toContainText('not kept');
  await button(page, 'Old values').click();
  await page.getByLabel('Keep under').fill('web/');
  await submit(page).click();
  await expect(button(page, 'Purge')).toBeVisible();

  await fetch(clusters.secured.url + key, {
    method: 'PUT',
    body: 'size = 4',
    headers: { 'X-Consul-Token': webSecret },
  });
  await expect(card(page, 'Events')).toContainText('by Web deployments');
  await button(page, 'Show change').click();
  await expect(page.locator('dialog del')).toHaveText('size = 40');
  await button(page, 'Restore the previous version').click();
  await expect(page.locator('dialog ins')).toHaveText('size = 40');
  await submit(page).click();
  await expect(button(page, 'Show change')).toHaveCount(2);
  expect(await clusters.secured.send('GET', key)).toContain(
    `"Flags":18446744073709551615,"Value":"${btoa('size = 40')}"`,
  );

  await button(page, 'Purge').press('Enter');
  await submit(page).click();
  await expect(card(page, 'Events')).toContainText('Purged');
  await expect(button(page, 'Show change')).toHaveCount(0);
  await clusters.secured.send('DELETE', key);
  await clusters.secured.put('/v1/praetor/journal/prefixes', { Except: ['vault/'] });
});

test.describe('in Chinese', () => {
  test.use({ locale: 'zh-CN' });

  test('an intention is restored', async ({ page, clusters }) => {
    const entry = '/v1/config/service-intentions/archive';
    for (const Action of ['allow', 'deny'])
      await clusters.put('/v1/config', {
        Kind: 'service-intentions',
        Name: 'archive',
        Sources: [{ Name: 'web', Action }],
      });
    await page.goto('dc1/services/archive?tab=history');
    await button(page, '查看变更').first().press('Enter');
    await expect(page.locator('dialog ins')).toContainText('deny');
    await button(page, '恢复到此前的版本').click();
    await expect(page.locator('dialog ins')).toContainText('allow');
    await submit(page).click();
    await expect(button(page, '查看变更')).toHaveCount(3);
    expect(await clusters.get(entry)).toMatchObject({ Sources: [{ Action: 'allow' }] });
    await clusters.send('DELETE', entry);
  });
});
