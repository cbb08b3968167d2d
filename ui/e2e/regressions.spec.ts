import { execFileSync, execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { startNginx } from './clusters/nginx';
import { binary } from './clusters/setup';
import { expect, test } from './fixtures';
import { button, connection, link, row, submit } from './locators';

// Cases from public reports about other web UIs. Those about validation are in src/kv/editor/editor.test.ts.

const reports = (...numbers: number[]) => ({
  annotation: numbers.map((n) => ({ type: 'issue', description: `https://github.com/hashicorp/consul/issues/${n}` })),
});

const direct = { encoding: 'utf8', stdio: 'pipe', env: { ...process.env, no_proxy: '*' } } as const;
const editor = (page: Page) => page.getByRole('textbox', { name: 'Value' });

async function runCurl(page: Page, options = '') {
  await button(page, 'API request').click();
  return execSync(`${await page.locator('dialog pre', { hasText: /^curl/ }).innerText()} ${options}`, direct);
}

let proxy: string;
let stopNginx: () => Promise<void>;

test.beforeAll(async ({ clusters }) => {
  const pass = (prefix: string, more = '') => `location ${prefix}/ {
    proxy_pass ${clusters.url}/; proxy_set_header X-Forwarded-Prefix ${prefix}; proxy_redirect / ${prefix}/; ${more} }`;
  proxy = `${clusters.agent('app-1').address}:8580`;
  stopNginx = await startNginx(
    proxy,
    `location / { return 204; }
     ${pass('/consul', 'auth_basic console; auth_basic_user_file users;')}
     ${pass('/no-api')} location /no-api/v1/ { return 404; }
     ${pass('/down')} location /down/v1/ { return 502; }
     ${pass('/expired')} location /expired/v1/snapshot { return 302 /expired/ui/; }`,
  );
});
test.afterAll(() => stopNginx());
test.afterEach(({ clusters }) => clusters.send('DELETE', '/v1/kv/field/?recurse'));

// Also https://github.com/alibaba/nacos/issues/2019 and https://github.com/alibaba/nacos/issues/6960.
test(
  'below a path of nginx with basic authentication, a value is followed and emptied, and keeps its flags',
  reports(1382, 1930, 7928, 8240, 10374, 13931, 930, 7105, 4138, 4336, 4360),
  async ({ page, clusters }) => {
    await clusters.put('/v1/kv/field/a', '');
    await page.goto(`http://u:p@${proxy}/consul/ui/dc1/kv/field/a/edit`, { waitUntil: 'commit' });
    await expect(editor(page)).toBeVisible();
    await clusters.put('/v1/kv/field/a?flags=123', 'one\ntwo');
    await expect(page.locator('.cm-line')).toHaveText(['one', 'two']);
    await editor(page).press('Control+a');
    await editor(page).press('Delete');
    await button(page, 'Review and save').click();
    await submit(page).click();
    await expect(page.getByRole('dialog')).toBeHidden();
    expect(await clusters.get('/v1/kv/field/a')).toMatchObject([{ Flags: 123, Value: null }]);
    expect(await runCurl(page, '-u u:p -i')).toMatch(/X-Consul-Index/i);
  },
);

test('a prefix that is no plain path, or that the proxy did not remove, is ignored', async ({ clusters }) => {
  for (const prefix of ['//other.example', '/a"><i', '/..', 'a', '/ui']) {
    const response = await fetch(`${clusters.url}/ui/`, { headers: { 'X-Forwarded-Prefix': prefix } });
    expect(await response.text()).toContain('<base href="/ui/"');
  }
});

test('a page of the proxy is not taken for an empty store or a snapshot', reports(1407, 5082), async ({ page }) => {
  await page.goto(`http://${proxy}/no-api/ui/dc1/kv`);
  await expect(page.getByRole('main')).toContainText('Stopped by a proxy');
  await page.goto(`http://${proxy}/down/`);
  await expect(connection(page)).toHaveText('Disconnected');
  await page.goto(`http://${proxy}/expired/ui/dc1/servers`);
  await button(page, 'Save a snapshot').press('Enter');
  await expect(page.getByRole('main')).toContainText('Stopped by a proxy');
});

test('a remembered token is not sent below another prefix', async ({ page }) => {
  async function tokenSentBelow(prefix: string) {
    const [request] = await Promise.all([
      page.waitForRequest(`**/${prefix}/v1/**`),
      page.goto(`http://${proxy}/${prefix}/ui/`),
    ]);
    return request.headers()['x-consul-token'];
  }
  await page.goto(`http://${proxy}/down/ui/`);
  await button(page, 'Token').click();
  await page.getByLabel('Secret ID').fill('s3cret');
  await page.getByRole('checkbox').check();
  await submit(page).click();
  expect(await tokenSentBelow('no-api')).toBeUndefined();
  expect(await tokenSentBelow('down')).toBe('s3cret');
});

test(
  'keys with reported characters pass between the web UI and kv export and import',
  reports(2759, 4070, 5194, 11925, 22822, 22835),
  async ({ page, clusters }) => {
    const kv = (...words: [string, string]) =>
      execFileSync(binary, ['kv', words[0], `-http-addr=${clusters.url}`, words[1]], direct);
    const clear = () => clusters.send('DELETE', '/v1/kv/field/?recurse');
    const name = '#50% - a,$b@c:d%2Fe<&>配置';
    await clusters.putKeys([
      [`field/${name}`, '值'],
      ['field/folder/', ''],
    ]);
    await clusters.put('/v1/kv/field/flags?flags=18446744073709551615', '\0');
    const exported = kv('export', 'field/');
    await clear();

    await page.goto('dc1/kv/field/');
    await button(page, 'Import').click();
    await page
      .locator('[type="file"]')
      .setInputFiles({ name: 'file', mimeType: 'text/plain', buffer: Buffer.from(exported) });
    await button(page, 'Import 3 keys').click();
    await expect(page.getByRole('dialog')).toBeHidden();
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Export').click()]);
    await link(page, name).click();
    await expect(editor(page)).toHaveText('值');
    expect(await runCurl(page)).toBe('值');

    await clear();
    kv('import', readFileSync(await download.path(), 'utf8'));
    expect(kv('export', 'field/')).toBe(exported);
  },
);

test(
  'a service counts instances and has each tag once, and an odd id has a link and a curl command',
  reports(4158, 4203, 4884, 5299, 10135),
  async ({ page, clusters }) => {
    const Node = 'field-1';
    const odd = '/a//"b\\c';
    for (const [ID, tag] of [
      [odd, 'active'],
      ['plain', 'standby'],
    ])
      await clusters.put('/v1/catalog/register', {
        Node,
        Address: '10.9.9.9',
        Service: { ID, Service: 'field', Tags: [tag, 'both'] },
        Checks: [1, 2].map((n) => ({ Name: `${tag}-${n}`, ServiceID: ID, Status: 'passing' })),
      });
    await page.goto('dc1/services');
    await page.getByRole('searchbox').fill('field');
    await expect(row(page, 'field')).toContainText('2/2 passing');
    await expect(row(page, 'field').locator('.tag')).toHaveText(['active', 'both', 'standby']);
    await link(page, 'field').click();
    await link(page, odd).click();
    await page.reload();
    await expect(page.getByRole('main')).toContainText('active-2');
    expect(JSON.parse(await runCurl(page))).toMatchObject([{ Service: { ID: odd } }]);
    await clusters.put('/v1/catalog/deregister', { Node });
  },
);
