import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { registerFleet, setFleetCheck } from './clusters/fleet';
import { openSecured, test } from './fixtures';
import { load, react, report } from './timing';

test('bundle', () => {
  const files = readdirSync('dist/assets');
  const index = readFileSync('dist/index.html', 'utf8');
  const kilobytes = (names: string[]) =>
    Math.round(names.reduce((sum, name) => sum + gzipSync(readFileSync(`dist/assets/${name}`)).length, 0) / 1000);
  console.log(
    `gzipped: ${kilobytes(files)} kB, of which the first page loads ${kilobytes(files.filter((name) => index.includes(name)))} kB`,
  );
});

test('first paint', async ({ page }) => {
  await report('first contentful paint', async () => {
    await load(page, 'dc1/overview', 'Overview');
    const paint = await page.waitForFunction(
      () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime,
    );
    return Number(await paint.jsonValue());
  });
  await report('overview with its data', () => load(page, 'dc1/overview', 'connection refused'));
});

test('5,000 instances', async ({ page, clusters }) => {
  const remove = await registerFleet(clusters, 5000);
  console.log(
    `the catalog as JSON: ${((await clusters.send('GET', '/v1/internal/ui/nodes')).length / 1e6).toFixed(1)} MB`,
  );
  await report('overview', () => load(page, 'dc1/overview', 'connection refused'));
  await report('list of services', () => load(page, 'dc1/services', 'fleet'));
  await report('page of the service', () => load(page, 'dc1/services/fleet', 'fleet-0'));
  await report('scroll to a far row', (n) =>
    react(page, () => page.evaluate((y) => scrollTo(0, y), (n + 1) * 900 * 44), `fleet-${(n + 1) * 900}`),
  );
  await report('search', (n) =>
    react(page, () => page.locator('[type="search"]').fill(`fleet-300${n}`), `fleet-300${n}`),
  );
  await report('a failure right after another', (n) =>
    react(page, () => clusters.transact([setFleetCheck(n, 'critical')]), `${n + 1} critical`),
  );
  await remove();
});

test('172,000 instances of 2,000 services on 17,200 nodes', async ({ page, clusters }) => {
  test.setTimeout(1_200_000);
  const { secured } = clusters;
  await registerFleet(secured, 172_000, (n) => `app-${n % 2000}`);
  await openSecured(page, clusters, 'dc1/overview');
  const pages = [
    ['overview', 'app-0'],
    ['services', 'app-0'],
    ['nodes', 'host-0'],
  ] as const;
  let failed = 0;
  for (const [section, text] of pages) {
    await report(section, () => load(page, `${secured.url}/ui/dc1/${section}`, text));
    await report(`${section}: a failure right after another`, () => {
      const n = 171_990 - 10 * failed++;
      const Check = {
        ...setFleetCheck(n, 'critical').Check.Check,
        ...(section === 'nodes' && { CheckID: 'disk', ServiceID: '' }),
      };
      const fail = () => secured.transact([{ Check: { Verb: 'set', Check: { ...Check, Output: Check.Node } } }]);
      return react(page, fail, Check.Node);
    });
  }
  await report('a service', () => load(page, `${secured.url}/ui/dc1/services/app-7`, 'fleet-7'));
  await report('search by address', () =>
    load(page, `${secured.url}/ui/dc1/services?filter=10.2.3.4:9001`, 'app-1721'),
  );
});

test('2,000 services, 2,000 nodes and 50,000 keys', async ({ page, clusters }) => {
  const { secured } = clusters;
  const remove = await registerFleet(secured, 20_000, (n) => `app-${n % 2000}`);
  await secured.putKeys(Array.from({ length: 50_000 }, (_, n) => [`fleet/app-${n % 2000}/setting-${n}`, 'x']));
  await openSecured(page, clusters, 'dc1/overview');
  for (const [section, text] of Object.entries({ services: 'app-0', nodes: 'host-0', kv: '50,002 keys' })) {
    await report(section, () => load(page, `${secured.url}/ui/dc1/${section}`, text));
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.evaluate((theme) => Object.assign(document.documentElement.dataset, { theme }), colorScheme);
      await page.screenshot({ path: `../artifacts/web-ui/screenshots/large-${section}-${colorScheme}.png` });
    }
  }
  await secured.send('DELETE', '/v1/kv/fleet/?recurse');
  await remove();
});
