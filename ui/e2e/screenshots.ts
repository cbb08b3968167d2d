import { expect, expectLoaded, test } from './fixtures';
import { pages } from './pages';

const desktop = { width: 1360, height: 860 };
const phone = { width: 390, height: 844 };

const looks = [
  { look: 'desktop-light', viewport: desktop, theme: 'light' },
  { look: 'desktop-dark', viewport: desktop, theme: 'dark' },
  { look: 'phone-light', viewport: phone, theme: 'light' },
  { look: 'phone-dark', viewport: phone, theme: 'dark' },
];

for (const { name, path, text, button } of pages) {
  test(name, async ({ page }) => {
    const save = (look: string) =>
      page.screenshot({ path: `../artifacts/console/screenshots/${name}-${look}.png`, fullPage: !button });
    await page.goto(path);
    if (button) await page.getByRole('button', { name: button }).click();
    await expect(page.locator('body')).toContainText(text);
    await expectLoaded(page);
    for (const { look, viewport, theme } of looks) {
      await page.setViewportSize(viewport);
      // Dispatched, because an open dialog covers the button.
      const toggle = page.getByTitle(`Switch to ${theme} theme`);
      if (await toggle.count()) await toggle.dispatchEvent('click');
      await save(look);
    }
    await page.setViewportSize(desktop);
    await page.getByTitle('切换到中文').dispatchEvent('click');
    await save('desktop-chinese');
  });
}
