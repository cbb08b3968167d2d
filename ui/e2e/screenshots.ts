import { expectLoaded, test } from './fixtures';
import { pages, visit } from './pages';

const desktop = { width: 1360, height: 860 };
const phone = { width: 390, height: 844 };

const looks = [
  { look: 'desktop-light', viewport: desktop, theme: 'light' },
  { look: 'desktop-dark', viewport: desktop, theme: 'dark' },
  { look: 'phone-light', viewport: phone, theme: 'light' },
  { look: 'phone-dark', viewport: phone, theme: 'dark' },
];

for (const entry of pages) {
  test(entry.name, async ({ page, clusters }) => {
    const save = (look: string) =>
      page.screenshot({ path: `../artifacts/web-ui/screenshots/${entry.name}-${look}.png`, fullPage: !entry.button });
    await visit(page, clusters, entry);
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
