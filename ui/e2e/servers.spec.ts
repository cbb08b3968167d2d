import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from './fixtures';
import { button, card, row, submit } from './locators';

test('the servers page names the leader and the failure tolerance', async ({ page, clusters }) => {
  await page.goto('dc1/servers');
  await expect(async () =>
    expect(await row(page, 'Leader').innerText()).toContain((await clusters.leader()).name),
  ).toPass();
  await expect(row(page, 'Follower')).toHaveCount(2);
  await expect(card(page, 'Servers')).toContainText('Tolerates the failure of 1 server');
  await expect(card(page, 'Gossip pool')).toContainText('Members alive4');
});

test('the servers page shows the age of the last backup, and when it is overdue', async ({ page, clusters }) => {
  const key = '/v1/kv/consul-snapshot/last-backup?dc=dc2';
  await page.goto('dc2/servers');
  await expect(card(page, 'Snapshots')).toContainText('No automatic backup');

  const Time = new Date(Date.now() - 3.5 * 3_600_000).toISOString();
  await clusters.put(key, JSON.stringify({ Address: '/backups/a.snap', Time, IntervalSeconds: 3600 }));
  await page.reload();
  await expect(card(page, 'Snapshots')).toContainText('The last good backup is 3 hours old. Overdue');
  await clusters.send('DELETE', key);
});

test('a restore compares the file with the present state, and saves that state first', async ({ page, clusters }) => {
  await clusters.put('/v1/kv/release?dc=dc2', '1');
  await page.goto('dc2/servers');
  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, 'Save a snapshot').press('Enter')]);
  await clusters.put('/v1/kv/release?dc=dc2', '2');

  await button(page, 'Restore').press('Enter');
  await expect(page.locator('dialog')).toContainText('the timeline is cleared');
  await page
    .getByLabel('Snapshot file')
    .setInputFiles({ name: 'broken.snap', mimeType: 'text/plain', buffer: Buffer.from('not a snapshot') });
  await page.getByLabel('Type “dc2”').fill('dc2');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('alert')).toContainText('not a snapshot');
  await expect(submit(page)).toBeDisabled();

  const buffer = Buffer.from(await (await fetch(`${clusters.url}/v1/snapshot`)).arrayBuffer());
  await page.getByLabel('Snapshot file').setInputFiles({ name: 'dc1.snap', mimeType: 'application/gzip', buffer });
  await expect(dialog.getByRole('alert')).toHaveText('This snapshot is from dc1, not from dc2.');

  await clusters.put('/v1/kv/later?dc=dc2', '1');
  await page.getByLabel('Snapshot file').setInputFiles(await saved.path());
  await expect(dialog.getByRole('row', { name: 'Keys' }).getByRole('cell')).toHaveText(['2', '1 −1']);
  const [before] = await Promise.all([page.waitForEvent('download'), submit(page).click()]);
  expect(gunzipSync(readFileSync(await before.path())).includes('later')).toBe(true);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  expect(await clusters.get('/v1/kv/release?dc=dc2&raw')).toBe(1);
  await clusters.send('DELETE', '/v1/kv/release?dc=dc2');
});
