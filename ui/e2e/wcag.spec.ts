import { expect, expectAccessible, test } from './fixtures';
import { pages } from './pages';

for (const { name, path, text, button } of pages) {
  test(`${name} is accessible, light on a desktop and dark on a phone`, async ({ page }) => {
    await page.goto(path);
    if (button) await page.getByRole('button', { name: button }).press('Enter');
    await expect(page.locator('body')).toContainText(text);
    await expectAccessible(page);

    // Dispatched, because an open dialog covers the button.
    await page.getByTitle('Switch to dark theme').dispatchEvent('click');
    await page.setViewportSize({ width: 360, height: 740 });
    await expectAccessible(page);
  });
}
