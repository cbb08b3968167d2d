import { until } from './clusters/Clusters';
import { callApi, withTraffic } from './clusters/mesh';
import { expect, expectAccessible, test } from './fixtures';
import { card, firstColumn, link, row } from './locators';

const node = { Node: 'border', Address: '10.0.0.9' };

test.use({ baseURL: ({ clusters }, use) => use(`${clusters.mesh.url}/ui/dc1/`) });

test.afterEach(async ({ clusters: { mesh } }) => {
  await mesh.put('/v1/catalog/deregister', { Node: node.Node });
  for (const entry of [
    'terminating-gateway/egress',
    'ingress-gateway/edge',
    'http-route/shop',
    'tcp-route/typo',
    'api-gateway/public',
  ])
    await mesh.send('DELETE', `/v1/config/${entry}`);
});

test('a service shows its sidecars, upstreams, traffic and intentions', async ({ page, clusters: { mesh } }) => {
  await until('web reaches api', async () => (await callApi(mesh)) === 'v1');
  await page.goto('services/web');
  await expect(card(page, 'Sidecars')).toContainText('web-1-sidecar-proxy');
  await expect(card(page, 'Upstreams')).toContainText(/api[\d.]+:9100/);
  await expect(card(page, 'Intentions').locator('.name')).toHaveText(['web → api', 'web → db', '* → api']);
  await withTraffic(mesh, '/', () =>
    expect(card(page, 'Mesh traffic')).toContainText(/web → apiAllowed[1-9][\d.]*\/s/),
  );
  await expectAccessible(page);

  await card(page, 'Upstreams').getByRole('link', { name: 'api' }).click();
  await expect(card(page, 'Sidecars').locator('.name')).toHaveCount(2);
});

test('a failing sidecar appears in the row of its service', async ({ page, clusters: { mesh } }) => {
  await mesh.put('/v1/catalog/register', {
    ...node,
    Service: { Service: 'web-proxy', Kind: 'connect-proxy', Port: 1, Proxy: { DestinationServiceName: 'web' } },
    Check: { Name: 'Listening', ServiceID: 'web-proxy', Status: 'critical', Output: 'connection refused' },
  });
  await page.goto('services');
  await expect(page.getByText('3 services in dc1')).toBeVisible();
  await expect(firstColumn(page)).toHaveText(['web', 'api', 'consul']);
  await expect(row(page, 'web')).toContainText(/Degraded.*1\/2.*connection refused/);
});

test('the topology draws gateways, and leads calls through a terminating gateway', async ({
  page,
  clusters: { mesh },
}) => {
  for (const [Service, kind] of Object.entries({ edge: 'ingress', egress: 'terminating', public: 'api', wan: 'mesh' }))
    await mesh.put('/v1/catalog/register', { ...node, Service: { Service, Kind: `${kind}-gateway`, Port: 8443 } });
  await mesh.put('/v1/config', { Kind: 'terminating-gateway', Name: 'egress', Services: [{ Name: 'db' }] });
  const Listeners = [{ Port: 80, Protocol: 'http', Services: [{ Name: 'web' }] }];
  await mesh.put('/v1/config', { Kind: 'ingress-gateway', Name: 'edge', Listeners });
  await page.goto('mesh/topology');
  await expect(page.locator('.mesh-service.is-gateway')).toHaveText([
    /Ingress gatewayedge 1\/1/,
    /Terminating gatewayegress 1\/1/,
    /API gatewaypublic/,
    /Mesh gatewaywan/,
  ]);
  await expectAccessible(page);

  await page.getByTitle('egress').click();
  await expect(page.locator('.mesh-service .name')).toHaveText(['api', 'db', 'egress', 'web']);
  await expect(firstColumn(page)).toHaveText(['web → db', 'api → db']);

  await page.goto('services/db');
  await expect(card(page, 'Terminating gateways').filter({ has: link(page, 'egress') })).toBeVisible();
});

test('a gateway shows its listeners and routes, and why a route was rejected', async ({ page, clusters: { mesh } }) => {
  await mesh.put('/v1/catalog/register', { ...node, Service: { Service: 'public', Kind: 'api-gateway', Port: 8443 } });
  const Listeners = [{ Name: 'front', Port: 8080, Protocol: 'http', Hostname: '*.example.com' }];
  await mesh.put('/v1/config', { Kind: 'api-gateway', Name: 'public', Listeners });
  const Parents = [{ Name: 'public' }];
  const Rules = [{ Matches: [{ Path: { Match: 'prefix', Value: '/cart' } }], Services: [{ Name: 'web' }] }];
  await mesh.put('/v1/config', { Kind: 'http-route', Name: 'shop', Parents, Hostnames: ['shop.example.com'], Rules });
  await mesh.put('/v1/config', { Kind: 'tcp-route', Name: 'typo', Parents, Services: [{ Name: 'api' }] });
  const reason = 'route protocol does not match targeted service protocol';

  await page.goto('overview');
  await expect(card(page, 'Needs attention')).toContainText(`tcp-route typo (to api): ${reason}`);
  await link(page, 'public rejects a route').click();
  await expect(card(page, 'Listeners').getByRole('listitem')).toHaveText(['fronthttp *.example.com:8080']);
  await expect(card(page, 'Routes').getByRole('listitem')).toHaveText([
    `Rejectedtypotcp-route→ api${reason}`,
    'Acceptedshophttp-routeshop.example.com /cart→ web',
  ]);
  await expectAccessible(page);
});

test('a service whose calls fail is not green, although its checks pass', async ({ page, clusters: { mesh } }) => {
  await until('web reaches api', async () => (await callApi(mesh)) === 'v1');
  await withTraffic(mesh, '/broken', async () => {
    await page.goto('overview');
    await expect(page.locator('.tiles .critical.card')).toHaveText(['api2/2Calls fail']);
    await expect(page.locator('.tiles .warning.card')).toHaveText(['web1/1Calls fail']);
    await page.goto('services');
    await expect(page.locator('tbody tr').first()).toContainText(/^apiCalls fail2\/2.*web → api: most calls fail/);
    await page.goto('services/api');
    await expect(page.locator('.badge.critical', { hasText: 'Calls fail' })).toBeVisible();
    await expect(link(page, 'web → api: most calls fail')).toBeVisible();
    await expectAccessible(page);
  });
});
