import { execFileSync, spawnSync } from 'node:child_process';
import { buildAgentUrl, until } from './clusters/Clusters';
import { callApi, withTraffic } from './clusters/mesh';
import { binary } from './clusters/setup';
import { expect, test } from './fixtures';
import { button, card, link, row, submit } from './locators';

test.use({ baseURL: ({ clusters }, use) => use(`${clusters.mesh.url}/ui/dc1/mesh/`) });

test.beforeEach(({ clusters }) => until('web reaches api', async () => (await callApi(clusters.mesh)) === 'v1'));

test('find why a call is denied, and allow it', async ({ page, clusters: { mesh } }) => {
  await page.goto('intentions');
  await row(page, 'web → api').getByRole('button', { name: 'Delete' }).click();
  await submit(page).click();
  await until('the call is denied', async () => (await callApi(mesh)) === 403);
  const command = spawnSync(binary, ['troubleshoot', 'call', `-http-addr=${mesh.url}`, 'web', 'api']);
  expect([command.status, String(command.stdout)]).toEqual([
    3,
    expect.stringContaining('CRITICAL  api: An intention denies'),
  ]);

  await page.goto('../services/api');
  await link(page, 'Show in the topology').click();
  await expect(page).toHaveURL(/topology\?focus=api/);
  await row(page, 'Denied').getByRole('link', { name: 'web → api' }).click();
  await expect(page.getByRole('listitem').filter({ hasText: 'An intention denies' })).toContainText('* => api');
  await button(page, 'Allow this call').press('Enter');
  await submit(page).click();

  const verdict = page.getByText('Nothing keeps web from reaching api');
  await until('allowed calls are observed', async () => (await callApi(mesh)) === 'v1' && (await verdict.isVisible()));
});

test('denials from before an intention allowed the call do not count as a block', async ({ page, clusters }) => {
  const { mesh } = clusters;
  const intention = '/v1/connect/intentions/exact?source=web&destination=api';
  const explain = '/v1/praetor/mesh/explain?source=web&destination=api';
  type Explanation = { Steps: { Kind: string; Status: string }[] };
  let denials: Explanation['Steps'] = [];
  await mesh.put(intention, { Action: 'deny' });
  try {
    await withTraffic(mesh, '/', () =>
      until('most observed calls are denied', async () => {
        denials = (await mesh.get<Explanation>(explain)).Steps.filter(({ Kind }) => Kind === 'calls-denied');
        return denials[0]?.Status === 'critical';
      }),
    );
  } finally {
    await mesh.put(intention, { Action: 'allow' });
  }
  // The counts last only for a few seconds, so the test holds them.
  const current = (await mesh.get<Explanation>(explain)).Steps.filter(({ Kind }) => !Kind.startsWith('calls-'));
  await page.route('**/v1/praetor/mesh/explain?*', (route) =>
    route.fulfill({ json: { Steps: [...current, ...denials] } }),
  );
  await page.goto('explain?source=web&destination=api');
  await expect(page.getByRole('status').filter({ hasText: 'web' })).toContainText('web may reach api');
  await expect(card(page, 'What the call depends on')).toContainText('the intentions allow them now');
});

test('see the traffic that a deny would reject', ({ page, clusters: { mesh } }) =>
  withTraffic(mesh, '/', async () => {
    await page.goto('intentions');
    await row(page, 'web → api').getByRole('button', { name: 'Edit' }).click();
    await page.getByLabel('Decision').selectOption('deny');
    await expect(page.locator('dialog')).toContainText(/would have denied [\d.]+ requests? per second from web to api/);
    await expect(row(page, 'web → api')).toContainText(/Allowed[\d,]+\d{4}-\d\d-\d\d/);
  }));

test('follow failures, denials and the end of traffic', { tag: '@full' }, async ({ page, clusters: { mesh } }) => {
  const edge = page.locator('.mesh-graph g', { hasText: '/s' });
  await page.goto('topology');
  await withTraffic(mesh, '/broken', async () => {
    await expect(row(page, 'web → api')).toContainText(/Allowed(9|10)(\.\d)?\/s100% failed/);
    await expect(edge).toHaveClass('critical');
    await expect(edge).toHaveText(/\/s · [\d.]+ m?s100% failed/);
    await expect(page.locator('.mesh-service.critical')).toHaveText([
      /^api.*inbound errorsv1 100%/,
      /^web.*outbound errors/,
    ]);
  });

  await page.goto('intentions?view=matrix');
  await button(page, 'web → api: Allowed').click();
  await page.getByLabel('Decision').selectOption('deny');
  await submit(page).click();
  await expect(button(page, 'web → api: Denied')).toBeVisible();
  await link(page, 'Topology').click();
  await withTraffic(mesh, '/', async () => {
    await expect(row(page, 'web → api')).toContainText(/(9\d|100)% denied/);
    await expect(edge).toHaveClass('critical is-denied');
    await link(page, 'Overview').click();
    await link(page, 'web → api: calls are denied').click();
    await expect(card(page, 'What the call depends on')).toContainText('An intention denies');
    await link(page, 'Topology').click();
    await expect(edge).toHaveCount(1);
  });

  await expect(edge).toHaveCount(0);
  await mesh.put('/v1/connect/intentions/exact?source=web&destination=api', { Action: 'allow' });
});

test('see where requests go, and a route that none reaches', { tag: '@full' }, async ({ page, clusters: { mesh } }) => {
  const route = (PathPrefix: string, ServiceSubset: string) => ({
    Match: { HTTP: { PathPrefix } },
    Destination: { ServiceSubset },
  });
  await mesh.put('/v1/config', {
    Kind: 'service-router',
    Name: 'api',
    Routes: [route('/new', 'v2'), route('/new/cart', 'v3')],
  });
  await page.goto('routing?service=api');
  await withTraffic(mesh, '/new/cart', () =>
    expect(card(page, 'Where requests go')).toContainText(
      /v2\.api.*Observed: 100%.*route 1 matches.*v3\.api.*Observed: 0%/,
    ),
  );
  await mesh.send('DELETE', '/v1/config/service-router/api');
});

test('shift a canary, and see that a subset is empty', { tag: '@full' }, async ({ page, clusters: { mesh } }) => {
  async function shift(subset: string, percent: string) {
    await page.getByLabel(`Percent for ${subset}.api`).fill(percent);
    await button(page, 'Review').press('Enter');
    await expect(page.locator('dialog ins', { hasText: `"Weight": ${percent}` })).toBeVisible();
    await expect(page.locator('dialog').getByText('No healthy instance')).toHaveText(
      subset === 'v3' ? [/v3\.api/] : [],
    );
    await submit(page).click();
    await expect(card(page, 'Where requests go')).toContainText(`${percent}%${subset}.api`);
    await expect(page.locator('dialog')).toHaveCount(0);
  }
  const explain = () => mesh.send('GET', '/v1/praetor/mesh/explain?source=web&destination=api');
  await page.goto('routing');
  await link(page, 'api').click();
  await shift('v2', '60');
  await until('the canary responds', async () => (await callApi(mesh)) === 'v2');
  expect(await explain()).not.toContain('instances-subset-empty');

  await page.reload();
  await shift('v3', '10');
  await expect(card(page, 'Where requests go')).toContainText('No instance');
  expect(await explain()).toContain('instances-subset-empty');
  await mesh.send('DELETE', '/v1/config/service-splitter/api');
});

test('a canary receives the share that was asked for, and an overlap is shown before saving', async ({
  page,
  clusters: { mesh },
}) => {
  const resolver = await mesh.get<object>('/v1/config/service-resolver/api');
  const shares = card(page, 'Share of each instance').getByRole('listitem');
  const canaryCalls = async (calls: number) => {
    let count = 0;
    for (let call = 0; call < calls; call++) count += Number((await callApi(mesh)) === 'v2');
    return count;
  };
  await mesh.put('/v1/config', { ...resolver, DefaultSubset: '' });
  try {
    await page.goto('routing?service=api');
    await page.getByLabel('Percent for v2.api').fill('10');
    await expect(shares).toHaveText([/^api-1.*90%$/, /^api-2.*10%$/]);
    await button(page, 'Review').press('Enter');
    await expect(card(page, 'After saving')).toContainText(/api-2.*10%/);
    await expect(page.getByRole('alert')).toHaveCount(0);
    await submit(page).click();
    await expect(card(page, 'Where requests go')).toContainText(/90%v1\.api.*10%v2\.api/);
    // Until the proxy has the splitter, half of the calls reach the canary. The defect gave it 55%.
    await until('about 10% of the calls reach the canary', async () => Math.abs((await canaryCalls(200)) - 20) <= 12);

    const Splits = [{ Weight: 100 }, { Weight: 0, ServiceSubset: 'v2' }];
    await mesh.put('/v1/config', { Kind: 'service-splitter', Name: 'api', Splits });
    await expect(page.getByLabel('Percent for api')).toHaveValue('100');
    await page.getByLabel('Percent for v2.api').fill('10');
    await button(page, 'Review').press('Enter');
    await expect(page.locator('dialog').getByRole('alert')).toContainText(/overlap.*api-2 receives 55%/);
    await expect(card(page, 'After saving').getByRole('listitem')).toHaveText([/^api-2.*55%$/, /^api-1.*45%$/]);
  } finally {
    await mesh.send('DELETE', '/v1/config/service-splitter/api');
    await mesh.put('/v1/config', resolver);
    // The next test must not mistake a call to the whole service for the restored default subset.
    await until('only v1 responds again', async () => (await canaryCalls(60)) === 0);
  }
});

test('in a mesh of 200 services, a selected service shows only its neighbours, with whole names', async ({ page }) => {
  const formatName = (n: number) => `checkout-notification-worker-eu-${n % 200}`;
  const Services = Array.from({ length: 200 }, (_, n) => ({ Name: formatName(n), Sidecars: 1, Healthy: 1 }));
  const Edges = Services.flatMap(({ Name }, n) =>
    [1, 7].map((step) => ({ Source: Name, Destination: formatName(n + step), Declared: true, Action: 'allow' })),
  );
  await page.route('**/v1/praetor/mesh/topology?*', (route) => route.fulfill({ json: { Services, Edges } }));
  await page.setViewportSize({ width: 1366, height: 800 });
  await page.goto('topology');
  await page.getByTitle(formatName(150)).press('Enter');
  const names = page.locator('.mesh-graph strong');
  await expect(names).toHaveText([143, 149, 150, 151, 157].map(formatName));
  for (const name of await names.all()) {
    await expect(name).toBeInViewport({ ratio: 1 });
    expect(await name.evaluate((it) => it.scrollHeight - it.clientHeight)).toBeLessThanOrEqual(1);
  }
});

test('a chain of six services fits into a window of 1,400 pixels, and stays readable', async ({ page }) => {
  const chain = ['edge', 'storefront', 'checkout', 'payment-service', 'fraud-detection', 'postgres'];
  const Services = chain.map((Name, at) => ({ Name, Sidecars: 2, Healthy: 2, Kind: at ? undefined : 'api-gateway' }));
  const Traffic = { Rate: 120, FailedRate: 120, DeniedRate: 0, MeanMilliseconds: 250, Subsets: [] };
  const Edges = chain
    .slice(1)
    .map((Destination, at) => ({ Source: chain[at], Destination, Declared: true, Action: 'allow', Traffic }));
  await page.route('**/v1/praetor/mesh/topology?*', (route) => route.fulfill({ json: { Services, Edges } }));
  await page.setViewportSize({ width: 1400, height: 800 });
  await page.goto('topology');
  const boxes = page.locator('.mesh-graph a');
  await expect(boxes.locator('strong')).toHaveText(chain);
  for (const box of await boxes.all()) {
    await expect(box).toBeInViewport({ ratio: 0.99 });
    expect(await box.evaluate((it) => it.scrollHeight - it.clientHeight)).toBeLessThanOrEqual(1);
    expect(await box.evaluate((it) => it.currentCSSZoom)).toBeGreaterThan(0.8);
  }
  expect(await page.locator('.mesh-graph').evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});

test('find a proxy of another agent that rejects its configuration', { tag: '@full' }, async ({ page }) => {
  const Arguments = { ProxyType: 'connect-proxy', Listener: 'inbound', Script: 'function envoy_on_request(r) end' };
  const entry = { Kind: 'service-defaults', Name: 'api', EnvoyExtensions: [{ Name: 'builtin/lua', Arguments }] };
  await page.goto('entries');
  await page.getByRole('textbox', { name: 'Entry as JSON' }).press('ControlOrMeta+a');
  await page.keyboard.insertText(JSON.stringify(entry));
  await button(page, 'Review').click();
  await submit(page).click();
  await expect(page.getByRole('log')).toContainText('cannot run the extension builtin/lua');
  await expect(page).toHaveURL(/name=api/);

  await link(page, 'Overview').click();
  await link(page, 'A proxy of api rejects its configuration').click();
  await expect(card(page, '1 of 3 proxies are up to date').getByRole('listitem').first()).toContainText(
    /Rejects its configuration.*mesh-2.*Lua is not implemented/,
  );
  await page.goto('explain?source=web&destination=api');
  await expect(card(page, 'What the call depends on')).toContainText('Lua is not implemented');

  await page.goto('entries?name=api');
  await button(page, 'Delete').click();
  await submit(page).click();
  await expect(page.getByText('No config entries of this kind')).toBeVisible();
});

test('a topology says that it is truncated', async ({ page }) => {
  await page.route('**/v1/praetor/mesh/topology?*', (route) =>
    route.fulfill({ json: { Services: [{ Name: 'api', Sidecars: 1, Healthy: 1 }], Edges: [], Truncated: true } }),
  );
  await page.goto('topology');
  await expect(page.getByText('some are left out')).toBeVisible();
});

test('a sidecar with a certificate of another key is not up to date', async ({ page }) => {
  const sidecar = {
    ID: 'late',
    Node: 'mesh-1',
    Kind: 'connect-proxy',
    State: 'current',
    SigningKeyID: '00',
    ValidBefore: new Date(),
  };
  await page.route('**/v1/praetor/mesh/proxies?*', (route) => route.fulfill({ json: [sidecar] }));
  await page.goto('certificates');
  await expect(card(page, 'Rotation').getByRole('listitem')).toContainText('Waiting for a new certificate');
});

// Agents spread their renewals over half a minute.
test('follow a rotation, and find the proxy that is behind', { tag: '@full' }, async ({ page, clusters: { mesh } }) => {
  const webProxy = Number(process.env.PRAETOR_WEB_PROXY);
  await page.goto(`${buildAgentUrl(mesh.agent('mesh-2'))}/ui/dc1/mesh/certificates`);
  await expect(card(page, 'Rotation')).toContainText('3 of 3 sidecars');
  await expect(card(page, 'Certificates of sidecars').getByRole('progressbar')).toHaveCount(3);

  process.kill(webProxy, 'SIGSTOP');
  await button(page, 'Rotate the root certificate').press('Enter');
  await submit(page).click();
  await expect(card(page, 'Rotation')).toContainText(/2 of 3 sidecars.*web-1-sidecar-proxy/);
  await expect(card(page, 'Former root')).toContainText('Sidecars1');

  process.kill(webProxy, 'SIGCONT');
  await expect(card(page, 'Rotation')).toContainText('3 of 3 sidecars');
  await until('web reaches api', async () => (await callApi(mesh)) === 'v1');
});

test('rotate the root certificate with one command', { tag: '@full' }, async ({ page, clusters: { mesh } }) => {
  const output = String(execFileSync(binary, ['connect', 'ca', 'rotate', `-http-addr=${mesh.url}`]));
  const [, old = 'none', active = 'none'] = /Old root: (\S+)\nNew root: (\S+)/.exec(output) ?? [];
  expect(active).not.toBe(old);
  await page.goto('certificates');
  await expect(card(page, 'Active root')).toContainText(active);
  await expect(card(page, 'Rotation')).toContainText('3 of 3 sidecars');
});
