import { expectAccessible, test } from './fixtures';
import { pages, visit } from './pages';

/** Further tabs and dialogs of these sections run only in `full`, for the time of a push. */
const variants = /^(node-|kv-(?!key$)|acl-(?!policy$))/;

for (const entry of pages) {
  const tag = variants.test(entry.name) ? '@full' : entry.tag;
  test(`${entry.name} is accessible, light on a desktop and dark on a phone`, { tag }, async ({ page, clusters }) => {
    await visit(page, clusters, entry);
    await expectAccessible(page);

    // Dispatched, because an open dialog covers the button.
    await page.getByTitle('Switch to dark theme').dispatchEvent('click');
    await page.setViewportSize({ width: 360, height: 740 });
    await expectAccessible(page);
  });
}
