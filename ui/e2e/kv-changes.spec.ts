import { expect, expectAccessible, test } from './fixtures';

test('live changes list the writes and deletions under a prefix', async ({ page, clusters }) => {
  await clusters.putKeys([['live/old', 'before']]);
  await page.goto('dc1/kv/live/');
  const card = page.getByRole('region', { name: 'Live changes' });
  await card.getByRole('button', { name: 'Watch' }).click();
  await expect(card.getByText('Watching.')).toBeVisible();

  await clusters.putKeys([['live/new', 'blue']]);
  await clusters.send('DELETE', '/v1/kv/live/?recurse');
  await expect(card.getByRole('row').filter({ hasText: 'live/' })).toHaveText([/Deleted/, /Deleted/, /live\/newblue/]);
  await expectAccessible(page);
});
