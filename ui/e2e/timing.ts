import type { Page } from '@playwright/test';
import { median } from '../src/coordinates/roundTrip';

/** Prints the median of five runs, each of which returns milliseconds. */
export async function report(what: string, run: (round: number) => Promise<number>) {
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

export async function load(page: Page, path: string, text: string) {
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  await page.goto(path, { waitUntil: 'commit' });
  return shown(page, text);
}

export async function react(page: Page, action: () => Promise<unknown>, text: string) {
  const start = await page.evaluate(() => performance.now());
  await action();
  return (await shown(page, text)) - start;
}
