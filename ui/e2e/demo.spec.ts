import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, test } from '@playwright/test';
import { until } from './clusters/Clusters';
import { binary } from './clusters/setup';
import { expectAccessible } from './fixtures';
import { button, card, link } from './locators';

const url = 'http://127.0.0.1:8550';

test('the demo measures what its buttons cause', { tag: '@full' }, async ({ page }) => {
  const demo = spawn(binary, ['demo'], { stdio: 'ignore' });
  const exited = once(demo, 'exit');
  try {
    await until('the demo has started', async () => (await fetch(`${url}/demo/state`)).ok);
    await page.goto(url);
    const bar = card(page, 'Demo');
    await expect(bar).toContainText('The shop works');
    await expectAccessible(page);
    const rates = page.locator('.mesh-graph g.passing');
    await expect(rates).toHaveCount(3);
    await button(page, 'Kill the leader').press('Enter');
    // The new leader has no reports at first. The page polls twice in this time.
    await expect(
      page.locator('.mesh-graph g.is-idle').first().waitFor({ state: 'attached', timeout: 12_000 }),
    ).rejects.toThrow('Timeout');
    await expect(bar.getByRole('heading')).toHaveText(/^New leader after [\d,]+ ms, 0 of [1-9][\d,]+ calls failed/);
    for (const [label, result] of [
      ['100%', /^v2 served (9\d|100)% of/],
      ['Deny calls', /^The intention denied calls after [\d,]+ ms, [1-9]/],
      ['Allow calls', /^The intention allowed calls after/],
      ['Break payments', /^Only payments-2 served the calls after/],
      ['Repair payments', /^The mesh called payments-1 again after/],
    ] as const) {
      await button(page, label).press('Enter');
      await expect(bar.getByRole('heading')).toHaveText(result);
    }
    await link(page, 'Locks').press('Enter');
    await expect(page.getByRole('listitem').filter({ hasText: 'Settlement by payments-2' })).toContainText(
      'shop/payments/settlement-lock',
    );
  } finally {
    demo.kill('SIGINT');
    await exited;
  }
});
