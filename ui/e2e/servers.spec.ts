import { expect, test } from './fixtures';
import { button, card, row, submit } from './locators';

test('the servers page names the leader and the failure tolerance', async ({ page, estate }) => {
  await page.goto('dc1/servers');
  await expect(async () =>
    expect(await row(page, 'Leader').innerText()).toContain((await estate.leader()).name),
  ).toPass();
  await expect(row(page, 'Follower')).toHaveCount(2);
  await expect(card(page, 'Servers')).toContainText('Tolerates the failure of 1 server');
  await expect(card(page, 'Gossip pool')).toContainText('Members alive4');
});

test('a saved snapshot restores its datacenter, and a broken one is refused', async ({ page, estate }) => {
  await estate.put('/v1/kv/release?dc=dc2', '1');
  await page.goto('dc2/servers');
  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, 'Save a snapshot').press('Enter')]);
  await estate.put('/v1/kv/release?dc=dc2', '2');

  await button(page, 'Restore').press('Enter');
  await page
    .getByLabel('Snapshot file')
    .setInputFiles({ name: 'broken.snap', mimeType: 'text/plain', buffer: Buffer.from('not a snapshot') });
  await expect(submit(page)).toBeDisabled();
  await page.getByLabel('Type “dc2”').fill('dc2');
  await submit(page).click();
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('The request failed');
  expect(await estate.get('/v1/kv/release?dc=dc2&raw')).toBe(2);

  await page.getByLabel('Snapshot file').setInputFiles(await saved.path());
  await submit(page).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  expect(await estate.get('/v1/kv/release?dc=dc2&raw')).toBe(1);
  await estate.send('DELETE', '/v1/kv/release?dc=dc2');
});
