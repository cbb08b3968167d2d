import type { Page } from '@playwright/test';
import { expect, expectAccessible, openSecured, test } from './fixtures';
import { button, card, row, submit } from './locators';

// In these tests, a second client writes while a form is open.

const exact = '/v1/connect/intentions/exact?source=batch&destination=rare';
const dialog = (page: Page) => page.getByRole('dialog');
const accept = (page: Page) => page.getByLabel('Replace their version with mine').check();

test.afterEach(async ({ clusters }) => {
  for (const entry of ['service-intentions/rare', 'service-defaults/rare'])
    await clusters.send('DELETE', `/v1/config/${entry}`);
});

test('a new intention does not replace an existing one, even with a space after its name', async ({
  page,
  clusters,
}) => {
  await clusters.put(exact, { Action: 'deny', Description: 'never allow' });
  await page.goto('dc1/mesh/intentions');
  await button(page, 'New intention').click();
  await dialog(page).getByLabel('Source').fill('batch ');
  await dialog(page).getByLabel('Destination').fill('rare');
  await submit(page).click();
  await expect(card(page, 'What exists already')).toContainText('never allow');
  await expect(page.getByRole('checkbox')).toHaveCount(0);
  expect(await clusters.get(exact)).toMatchObject({ Action: 'deny', Description: 'never allow' });
});

test('an edit of an intention replaces only the version that was shown', async ({ page, clusters }) => {
  await clusters.put(exact, { Action: 'allow' });
  await page.goto('dc1/mesh/intentions?search=RARE');
  await row(page, 'batch → rare').getByRole('button', { name: 'Edit' }).click();
  await page.getByLabel('Description').fill('mine');
  await clusters.put(exact, { Action: 'deny' });
  await submit(page).click();
  await expect(card(page, 'What they changed').locator('ins')).toContainText('deny');
  await expectAccessible(page);

  await accept(page);
  await clusters.put(exact, { Action: 'deny', Description: 'third' });
  await submit(page).click();
  await expect(card(page, 'What they changed')).toContainText('third');
  await accept(page);
  await submit(page).click();
  await expect(dialog(page)).toBeHidden();
  expect(await clusters.get(exact)).toMatchObject({ Action: 'allow', Description: 'mine' });
});

test('a conflict on a config entry shows both versions and keeps the draft', async ({ page, clusters }) => {
  const entry = (owner: string) => ({ Kind: 'service-defaults', Name: 'rare', Meta: { owner } });
  await clusters.put('/v1/config', entry('first'));
  await page.goto('dc1/mesh/entries?kind=service-defaults&name=rare');
  const editor = page.getByRole('textbox', { name: 'Entry as JSON' });
  await expect(editor).toContainText('first');
  await editor.press('ControlOrMeta+a');
  await editor.press('Delete');
  await page.keyboard.insertText(JSON.stringify(entry('mine')));
  await clusters.put('/v1/config', entry('theirs'));
  await button(page, 'Review').click();
  await submit(page).click();
  await expect(card(page, 'What they changed').locator('ins')).toContainText('theirs');

  // Only check-and-set can notice a write between the form's last read and its own write.
  await page.route(
    '**/v1/config?*',
    (route) => clusters.put('/v1/config', entry('third')).then(() => route.continue()),
    { times: 1 },
  );
  await accept(page);
  await submit(page).click();
  await expect(dialog(page)).toContainText(
    'Nothing was changed, because someone else has just changed this config entry',
  );
  expect(await clusters.get('/v1/config/service-defaults/rare')).toMatchObject(entry('third'));
  await submit(page).click();
  await expect(card(page, 'What they changed').locator('ins')).toContainText('third');
  await accept(page);
  await submit(page).click();
  await expect(dialog(page)).toBeHidden();
  expect(await clusters.get('/v1/config/service-defaults/rare')).toMatchObject(entry('mine'));
});

test('the draft of a policy that someone deletes can still be copied', async ({ page, clusters }) => {
  const { ID } = JSON.parse(await clusters.secured.put('/v1/acl/policy', { Name: 'doomed' }));
  await openSecured(page, clusters, `dc1/acls/policies/${ID}`);
  await page.getByLabel('Description').fill('my draft');
  await clusters.secured.send('DELETE', `/v1/acl/policy/${ID}`);
  await expect(page.getByText('Someone deleted this object')).toBeVisible();
  await expect(page.getByLabel('Description')).toHaveValue('my draft');
});

test('addresses, names and durations are checked at their fields', async ({ page, clusters }) => {
  await page.goto('dc1/services');
  await button(page, 'Register').click();
  await page.getByLabel('Service name').fill('consul');
  await dialog(page).getByLabel('Address').fill('127.0.0.9:8080');
  await dialog(page).getByLabel('Port').fill('8080');
  await submit(page).click();
  await expect(dialog(page)).toContainText(/reserved for the servers.*without a port or a scheme/);
  expect(await clusters.get('/v1/catalog/service/consul')).toHaveLength(3);

  await page.goto('dc1/kv/create');
  await page.getByRole('textbox', { name: 'Key' }).fill('k');
  await page.getByRole('textbox', { name: 'TTL' }).fill('30');
  await expect(button(page, 'Review and save')).toBeDisabled();

  await openSecured(page, clusters, 'dc1/acls/tokens/create');
  await page.getByLabel('Expires after').fill('7d');
  await expect(page.getByText('7 days are 168h')).toBeVisible();
  await page.getByLabel('Expires after').fill('59s');
  await expect(page.getByText('at least 1 minute')).toBeVisible();
  await page.getByLabel('Expires after').fill('1m');
  await expect(page.getByLabel('Expires after')).toHaveAttribute('aria-invalid', 'false');
});
