import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { median } from '../src/coordinates/roundTrip';
import { registerFleet, setFleetCheck } from './estate/fleet';
import { test } from './fixtures';

/** Prints the median of five runs, each of which returns milliseconds. */
async function report(what: string, run: (round: number) => Promise<number>) {
  const times = [];
  for (let round = 0; round < 5; round++) times.push(await run(round));
  console.log(`${what}: ${median(times)?.toFixed(0)} ms`);
}

/** The page's clock at the first frame that has the text. */
async function shown(page: Page, text: string) {
  const time = await page.waitForFunction(
    (wanted) => document.body.textContent.includes(wanted) && performance.now(),
    text,
  );
  return Number(await time.jsonValue());
}

async function load(page: Page, path: string, text: string) {
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  await page.goto(path, { waitUntil: 'commit' });
  return shown(page, text);
}

async function react(page: Page, action: () => Promise<unknown>, text: string) {
  const start = await page.evaluate(() => performance.now());
  await action();
  return (await shown(page, text)) - start;
}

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

test('5,000 instances', async ({ page, estate }) => {
  const remove = await registerFleet(estate, 5000);
  console.log(
    `the catalog as JSON: ${((await estate.send('GET', '/v1/internal/ui/nodes')).length / 1e6).toFixed(1)} MB`,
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
    react(page, () => estate.transact([setFleetCheck(n, 'critical')]), `${n + 1} critical`),
  );
  await remove();
});
