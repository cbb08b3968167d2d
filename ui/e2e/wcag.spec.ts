import { expectAccessible, test } from './fixtures';
import { pages, visit } from './pages';

for (const entry of pages) {
  test(`${entry.name} is accessible, light on a desktop and dark on a phone`, { tag: entry.tag }, async ({
    page,
    estate,
  }) => {
    await visit(page, estate, entry);
    await expectAccessible(page);

    // Dispatched, because an open dialog covers the button.
    await page.getByTitle('Switch to dark theme').dispatchEvent('click');
    await page.setViewportSize({ width: 360, height: 740 });
    await expectAccessible(page);
  });
}
