import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import type { Clusters } from './clusters/Clusters';
import { expect, expectAccessible, test } from './fixtures';

const flagsMax = '18446744073709551615';

const editor = (page: Page) => page.getByRole('textbox', { name: 'Value' });
const row = (page: Page, name: string) => page.getByRole('treeitem', { name, exact: true });
const press = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true }).click();
const numbered = (count: number) =>
  Array.from({ length: count }, (_, n): [string, string] => [`t/a/${1000 + n}`, `${n}`]);

async function confirm(page: Page, action: string) {
  await press(page.getByRole('dialog'), action);
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(page.getByRole('progressbar')).toHaveCount(0);
}

async function type(page: Page, text: string) {
  await editor(page).press('Control+a');
  await page.keyboard.insertText(text);
  await expect(editor(page)).toHaveText(text);
}

async function save(page: Page) {
  await press(page, 'Review and save');
  await confirm(page, 'Save');
}

async function undo(page: Page) {
  await press(page, 'Undo');
  await expect(page.getByRole('log')).toContainText('The change was undone');
}

const skipped = (page: Page) => page.getByRole('textbox', { name: /^Skipped/ });

async function downloaded(page: Page, button: string) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return readFileSync(await download.path());
}

const choose = (page: Page, buffer: Buffer) =>
  page.locator('[type="file"]').setInputFiles({ name: 'file', mimeType: 'text/plain', buffer });

/** The keys of these tests, with one character for each byte of a value. */
async function stored(clusters: Clusters): Promise<Record<string, string>> {
  const { Results } = JSON.parse(await clusters.put('/v1/txn', [{ KV: { Verb: 'get-tree', Key: 't/' } }]));
  return Object.fromEntries(
    (Results ?? []).map(({ KV }: { KV: { Key: string; Value?: string } }) => [KV.Key, atob(KV.Value ?? '')]),
  );
}

test.afterEach(({ clusters }) => clusters.send('DELETE', '/v1/kv/t/?recurse'));

test('a key is created, validated, saved after a diff, and restored', async ({ page, clusters }) => {
  await page.goto('dc1/kv/t/');
  await page.getByRole('link', { name: 'New key' }).click();
  await page.getByRole('textbox', { name: 'Key' }).fill('t/app.json');
  await type(page, '{"n": }');
  await expect(page.getByText('Invalid JSON in line 1')).toBeVisible();
  await page.keyboard.press('Control+s');
  await expect(page.getByRole('button', { name: 'Save with errors' })).toBeVisible();
  await confirm(page, 'Cancel');
  await type(page, '{"n": 1}');
  await save(page);
  await expect(page.getByText('Not locked')).toBeVisible();

  await type(page, '{"n": 2}');
  await press(page, 'Review and save');
  await expect(page.locator('del, ins')).toHaveText(['{"n": 1}', '{"n": 2}']);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  expect(await stored(clusters)).toEqual({ 't/app.json': '{"n": 2}' });
  await undo(page);
  await expect(editor(page)).toHaveText('{"n": 1}');
});

test('a TTL is set, survives an edit, and is removed only on request', async ({ page, clusters }) => {
  const readExpiry = async () => (await clusters.get<{ ExpiresAt?: string }[]>('/v1/kv/t/k'))[0]?.ExpiresAt;
  await clusters.putKeys([['t/k', 'first']]);
  await page.goto('dc1/kv/t/k/edit');
  await page.getByRole('textbox', { name: 'TTL' }).fill('1h');
  await save(page);
  await expect(page.getByText('Expires', { exact: true })).toBeVisible();
  const expiry = await readExpiry();

  await type(page, 'second');
  await save(page);
  expect(await readExpiry()).toBe(expiry);
  await press(page, 'Remove TTL');
  await save(page);
  expect(await readExpiry()).toBeUndefined();
  await undo(page);
  expect(await readExpiry()).toBe(expiry);
});

test('of two people who edit one key, neither overwrites the other unseen', async ({ page, context, clusters }) => {
  await clusters.putKeys([['t/k', 'first']]);
  const other = await context.newPage();
  for (const person of [page, other]) await person.goto('dc1/kv/t/k/edit');
  await type(page, 'mine');
  await type(other, 'theirs');
  await save(other);
  await expect(page.getByText('while you were editing')).toBeVisible();

  await press(page, 'Review and save');
  await press(page, 'Save');
  await expect(page.locator('del, ins')).toHaveText(['first', 'theirs', 'theirs', 'mine']);
  await expect(page.getByRole('button', { name: 'Overwrite with mine' })).not.toBeFocused();
  await expectAccessible(page);
  await clusters.putKeys([['t/k', 'third']]);
  await press(page, 'Overwrite with mine');
  await expect(page.locator('del, ins')).toHaveText(['first', 'third', 'third', 'mine']);
  await confirm(page, 'Overwrite with mine');
  await expect(editor(other)).toHaveText('mine');

  await press(other, 'Undo');
  await expect(other.getByText('their change was kept')).toBeVisible();
  expect(await stored(clusters)).toEqual({ 't/k': 'mine' });
});

test('a new key does not replace one that exists, and leaving an edit asks first', async ({ page, clusters }) => {
  await clusters.putKeys([['t/k', 'there']]);
  await page.goto('dc1/kv/t/create');
  await page.getByRole('textbox', { name: 'Key' }).fill('t/k');
  await type(page, 'new');
  await Promise.all([page.waitForEvent('dialog').then((dialog) => dialog.dismiss()), row(page, 't/k').click()]);
  await press(page, 'Review and save');
  await press(page, 'Save');
  await confirm(page, 'Discard mine');
  await expect(editor(page)).toHaveText('there');
});

test('a changed value is read again when its first read fails', async ({ page, clusters }) => {
  await clusters.put('/v1/kv/t/a', 'old');
  let hasFailed = false;
  await page.route(/\/v1\/kv\/t\/a\?dc=dc1$/, async (route) => {
    const response = await route.fetch();
    if (hasFailed || !(await response.text()).includes(btoa('new'))) return route.fulfill({ response });
    hasFailed = true;
    return route.fulfill({ status: 500, body: 'No cluster leader' });
  });
  await page.goto('dc1/kv/t/a/edit');
  await expect(editor(page)).toHaveText('old');
  await clusters.put('/v1/kv/t/a', 'new');
  await expect(editor(page)).toHaveText('new');
  expect(hasFailed).toBe(true);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('keys with odd names are opened, reloaded and saved with their line ends', async ({ page, clusters }) => {
  const values = { 't//a': 'a\r\nb', 't/../a': 'a\rb\n\r\n', 't/键 ?#%2F+/edit': 'a' };
  await clusters.putKeys(Object.entries(values));
  await page.goto('dc1/kv');
  for (const [key, value] of Object.entries(values)) {
    await page.getByRole('searchbox').fill(key);
    await row(page, key).click();
    await expect(editor(page)).toBeVisible();
    await page.reload();
    await editor(page).press('Control+End');
    await page.keyboard.type('!');
    await save(page);
    expect((await stored(clusters))[key]).toBe(`${value}!`);
  }
});

test('a binary value too large for a transaction keeps its bytes and flags', async ({ page, clusters }) => {
  const bytes = Buffer.alloc(500_000, 'ff00c3', 'hex');
  await clusters.put(`/v1/kv/t/a?flags=${flagsMax}`, 'text');
  await page.goto('dc1/kv/t/a/edit');
  await choose(page, bytes);
  await save(page);
  await press(page, 'Move');
  await page.getByLabel('Destination').fill('t/b');
  await confirm(page, 'Move 1 key');
  await expect(page.locator('h1')).toHaveText('b');
  await expect(page.getByLabel('Flags')).toHaveValue(flagsMax);
  expect((await downloaded(page, 'Download the value')).equals(bytes)).toBe(true);
  expect(Object.keys(await stored(clusters))).toEqual(['t/b']);
});

test('a value too large for a transaction does not overwrite a change', async ({ page, clusters }) => {
  await clusters.put('/v1/kv/t/k', 'first');
  await page.goto('dc1/kv/t/k/edit');
  await choose(page, Buffer.alloc(500_000, 0xff));
  await press(page, 'Review and save');
  await clusters.put('/v1/kv/t/k', 'theirs');
  await press(page, 'Save');
  await expect(page.getByRole('button', { name: 'Overwrite with mine' })).toBeVisible();
  expect(await stored(clusters)).toEqual({ 't/k': 'theirs' });
});

test('deleting a folder counts its keys, spares a later one, and is undone', async ({ page, clusters }) => {
  await clusters.putKeys([...numbered(150), ['t/ab', 'beside']]);
  const before = await stored(clusters);
  await page.goto('dc1/kv/t/a/');
  await press(page, 'Delete');
  await page.getByLabel('Type “150” to confirm').fill('150');
  await clusters.putKeys([['t/a/later', 'x']]);
  await confirm(page, 'Delete 150 keys');
  expect(await stored(clusters)).toEqual({ 't/ab': 'beside', 't/a/later': 'x' });
  await undo(page);
  expect(await stored(clusters)).toEqual({ ...before, 't/a/later': 'x' });
});

test('a move that is stopped or meets a change loses nothing, continues, and is undone', async ({ page, clusters }) => {
  await clusters.putKeys(numbered(100));
  const before = await stored(clusters);
  await page.goto('dc1/kv/t/a/');
  await press(page, 'Move');
  await page.getByLabel('Destination').fill('t/b');
  let transactions = 0;
  await page.route('**/v1/txn*', async (route) => {
    if (transactions++ === 0) await press(page, 'Stop');
    await route.continue();
  });
  await press(page, 'Move 100 keys');
  await expect(page.getByText('Stopped after 42 of 100 keys')).toBeVisible();
  expect(Object.values(await stored(clusters)).sort()).toEqual(Object.values(before).sort());

  await clusters.putKeys([['t/a/1050', 'changed']]);
  await press(page, 'Continue');
  await expect(page.getByText('Moved 99 keys')).toBeVisible();
  await expect(skipped(page)).toHaveValue('t/a/1050');
  await expectAccessible(page);
  await undo(page);
  expect(await stored(clusters)).toEqual({ ...before, 't/a/1050': 'changed' });
});

test('an undo continues on another page, skips a new key, and keeps its value for download', async ({
  page,
  clusters,
}) => {
  await clusters.putKeys(numbered(300));
  await page.goto('dc1/kv/t/a/');
  await press(page, 'Delete');
  await page.getByLabel('Type “300” to confirm').fill('300');
  await confirm(page, 'Delete 300 keys');
  await clusters.putKeys([['t/a/1001', 'new holder']]);
  const left = Promise.withResolvers<void>();
  await page.route('**/v1/txn*', (route) => left.promise.then(() => route.continue()));
  await press(page, 'Undo');
  await page.getByRole('link', { name: 'Timeline' }).click();
  await expect(page.locator('h1')).toHaveText('Timeline');
  left.resolve();

  await expect(page.getByText('Restored 299 of 300 keys')).toBeVisible();
  await expect(skipped(page)).toHaveValue('t/a/1001');
  expect(await stored(clusters)).toEqual({ ...Object.fromEntries(numbered(300)), 't/a/1001': 'new holder' });
  expect(JSON.parse(String(await downloaded(page, 'Download old values')))).toEqual([
    { key: 't/a/1001', flags: 0, value: btoa('1') },
  ]);
  await press(page, 'Dismiss');
  await confirm(page, 'Dismiss');
  await expect(skipped(page)).toHaveCount(0);
});

test('a later change and another token leave the undo of an earlier change', async ({ page, clusters }) => {
  await clusters.putKeys([['t/k', 'first']]);
  await page.goto('dc1/kv/t/k/edit');
  for (const text of ['second', 'third']) {
    await type(page, text);
    await save(page);
  }
  await page.getByRole('button', { name: 'token' }).click();
  await page.getByLabel('Secret ID').fill('s3cret');
  await page.keyboard.press('Enter');
  await expect(page.getByText('1 earlier change')).toBeVisible();
  for (const text of ['second', 'first']) {
    await press(page, 'Undo');
    await expect(editor(page)).toHaveText(text);
  }
});

test('an import names the keys that have expired or are too large, and writes the others', async ({
  page,
  clusters,
}) => {
  const entries = [
    { key: 't/large', value: btoa('x'.repeat(600_000)) },
    { key: 't/old', value: '', expires_at: '2020-01-01T00:00:00Z' },
    { key: 't/caf\uFFFD', value: btoa('x') },
  ];
  await page.goto('dc1/kv/t/');
  await press(page, 'Import');
  await choose(page, Buffer.from(JSON.stringify(entries)));
  await expect(page.getByText('1 key whose expiry time has passed')).toBeVisible();
  await confirm(page, 'Import 2 keys');
  await expect(skipped(page)).toHaveValue('t/large');
  expect(await stored(clusters)).toEqual({ 't/caf\uFFFD': 'x' });
  await press(page, 'Delete');
  await confirm(page, 'Delete 1 key');
  expect(await stored(clusters)).toEqual({});
});

test('rows selected with the keyboard are copied, over existing keys only if asked', async ({ page, clusters }) => {
  await clusters.putKeys([...numbered(3), ['t/b/1001', 'old']]);
  await page.goto('dc1/kv/t/');
  await expect(row(page, 't/a/')).toBeVisible();
  for (const key of ['ArrowDown', 'ArrowRight', 'ArrowRight', 'Space', 'Shift+ArrowDown'])
    await page.getByRole('tree').press(key);
  await press(page.getByRole('region', { name: 'Keys', exact: true }), 'Copy to…');
  await page.getByLabel('Destination').fill('t/b/');
  await expect(page.getByRole('button', { name: 'Copy 1 key' })).toBeEnabled();
  await page.getByLabel('Replace 1 key').check();
  await expectAccessible(page);
  await confirm(page, 'Copy 2 keys');
  expect(await stored(clusters)).toEqual({ ...Object.fromEntries(numbered(3)), 't/b/1000': '0', 't/b/1001': '1' });
});

test('an import is exported again byte for byte', async ({ page, clusters }) => {
  const file = `[\n\t{\n\t\t"key": "t/a",\n\t\t"flags": ${flagsMax},\n\t\t"value": "/wA="\n\t}\n]\n`;
  await page.goto('dc1/kv/t/');
  await press(page, 'Import');
  await choose(page, Buffer.from('[{"key": "a", "value": "?"}]'));
  await expect(page.getByText('not a valid export')).toBeVisible();
  await choose(page, Buffer.from(file));
  await expectAccessible(page);
  await confirm(page, 'Import 1 key');
  expect(await stored(clusters)).toEqual({ 't/a': '\xff\0' });
  expect(String(await downloaded(page, 'Export'))).toBe(file);
});

test('a locked key shows its session, which can be invalidated', async ({ page, clusters }) => {
  const { ID } = JSON.parse(await clusters.put('/v1/session/create', { Name: 'holder', NodeChecks: [] }));
  await clusters.put(`/v1/kv/t/lock?acquire=${ID}`, 'x');
  await page.goto('dc1/kv/t/lock/edit');
  await press(page, 'Invalidate session');
  await expect(page.getByRole('dialog')).toContainText('holder');
  await confirm(page, 'Invalidate session');
  await expect(page.getByText('Not locked')).toBeVisible();
});

test('of 5,000 rows few are rendered, and the keyboard reaches the last', async ({ page }) => {
  await page.goto('dc1/kv');
  await page.getByRole('searchbox').fill('FLAG tenants');
  await expect(page.getByText('5,000 keys')).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.locator('h1')).toHaveText('flag-0');
  await page.getByRole('tree').press('End');
  await expect(row(page, 'tenants/t9/flag-98')).toBeInViewport();
  expect(await page.getByRole('treeitem').count()).toBeLessThan(100);
  await page.keyboard.press('Enter');
  await expect(page.locator('h1')).toHaveText('flag-99');
});

/** Cuts the connection of the next transaction that writes, before or after the agent has applied it. */
async function cutNextWrite(page: Page, when: 'before' | 'after') {
  let isCut = false;
  await page.route('**/v1/txn*', async (route) => {
    if (isCut || !route.request().postData()?.includes('cas"')) return route.fallback();
    isCut = true;
    if (when === 'after') await route.fetch();
    await route.abort();
  });
}

test('a deletion and its undo continue after lost responses, and no key is lost', async ({ page, clusters }) => {
  await clusters.putKeys(numbered(150));
  await page.goto('dc1/kv/t/a/');
  await press(page, 'Delete');
  await page.getByLabel('Type “150” to confirm').fill('150');
  await cutNextWrite(page, 'after');
  await confirm(page, 'Delete 150 keys');
  await expect(page.getByText('Deleted 150 keys')).toBeVisible();
  await cutNextWrite(page, 'after');
  await undo(page);
  expect(await stored(clusters)).toEqual(Object.fromEntries(numbered(150)));
});

test('a move that was repeated after a lost request is undone once', async ({ page, clusters }) => {
  await clusters.putKeys(numbered(2));
  await page.goto('dc1/kv/t/a/');
  await press(page, 'Move');
  await page.getByLabel('Destination').fill('t/b');
  await cutNextWrite(page, 'before');
  await confirm(page, 'Move 2 keys');
  await expect(page.getByText('Moved 2 keys')).toBeVisible();
  await undo(page);
  expect(await stored(clusters)).toEqual(Object.fromEntries(numbered(2)));
});

test('an edit stays through a new token and a lost response, and is undone', async ({ page, clusters }) => {
  await clusters.putKeys([['t/k', 'old']]);
  await page.goto('dc1/kv/t/k/edit');
  await type(page, 'new');
  await page.getByRole('button', { name: 'token' }).click();
  await page.getByLabel('Secret ID').fill('s3cret');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(row(page, 't/k')).toBeVisible();
  await expect(editor(page)).toHaveText('new');
  await cutNextWrite(page, 'after');
  await press(page, 'Review and save');
  await press(page, 'Save');
  await expect(page.getByText('Failed to fetch')).toBeVisible();
  await confirm(page, 'Save');
  await expect(page.getByText('did not confirm')).toHaveCount(0);
  await undo(page);
  expect(await stored(clusters)).toEqual({ 't/k': 'old' });
});

test('the move of a large value that has changed leaves its destination alone', async ({ page, clusters }) => {
  await clusters.put('/v1/kv/t/a/k', 'x'.repeat(500_000));
  await clusters.put('/v1/kv/t/b/k', 'kept');
  await page.goto('dc1/kv/t/a/');
  await press(page, 'Move');
  await page.getByLabel('Destination').fill('t/b');
  await page.getByLabel('Replace 1 key').check();
  await clusters.put('/v1/kv/t/a/k', 'changed');
  await press(page, 'Move 1 key');
  await expect(page.getByText('their change was kept')).toBeVisible();
  expect((await stored(clusters))['t/b/k']?.slice(0, 10)).toBe('kept');
});

test('a deletion whose writes all fail says what may have changed, and can continue', { tag: '@full' }, async ({
  page,
  clusters,
}) => {
  await clusters.putKeys(numbered(1));
  await page.goto('dc1/kv/t/a/');
  await page.route('**/v1/txn*', (route) => route.abort());
  await press(page, 'Delete');
  await press(page, 'Delete 1 key');
  await expect(page.getByText('t/a/1000 may have changed')).toBeVisible();
  await page.unrouteAll();
  await press(page, 'Continue');
  await expect(page.getByText('Deleted t/a/1000')).toBeVisible();
});

test('a deep name and a long YAML value are shown within limits', async ({ page, clusters }) => {
  const key = `t/${'z/'.repeat(100)}k.yaml`;
  await clusters.putKeys([[key, 'a: 1\n'.repeat(14_000)]]);
  await page.goto(`dc1/kv/${key}/edit`);
  await expect(page.getByText('without a syntax check')).toBeVisible();
  await expect(page.locator('.crumbs a')).toHaveCount(33);
});

test('an export says that it cannot hold a name', async ({ page, clusters }) => {
  await clusters.put('/v1/kv/t/%ff', 'x');
  await page.goto('dc1/kv/t/');
  await press(page, 'Export');
  await expect(page.getByRole('log')).toContainText('wrong name for 1 key');
});
