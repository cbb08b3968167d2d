// Derives the sidebar from docs/README.md, so that there is only one list of pages.
import { join } from 'node:path';
import { pagesIn, read, routeOf } from './pages.js';

/** Each `##` heading becomes a section, and each `###` heading a group. A page appears where it is first linked. */
export function sidebar() {
  const sections = [];
  const listed = new Set();
  let group;
  for (const line of read('docs/README.md').split('\n')) {
    const [, level, heading] = line.match(/^(###?) (.+)/) ?? [];
    if (heading) {
      group = { text: heading, collapsed: sections.length > 0, items: [] };
      (level === '##' ? sections : sections.at(-1).items).push(group);
    }
    for (const [, text, target] of line.matchAll(/\[([^\]]+)\]\(([^):#]+(?:\.md|\/))\)/g)) {
      if (!group || listed.has(target)) continue;
      listed.add(target);
      group.items.push(
        itemOf(
          text.replace(/^[a-z](?![A-Z])/, (first) => first.toUpperCase()),
          join('docs', target),
        ),
      );
    }
  }
  return sections;
}

/** The pages in the directory X/ become the children of the page X.md. */
function itemOf(text, file) {
  const item = { text: text.replaceAll('`', '') };
  if (file.endsWith('.md')) item.link = `/${routeOf(file).replace(/(index)?\.md$/, '')}`;
  const items = pagesIn(file.replace(/\.md$/, '')).map((page) => itemOf(read(page).match(/^# (.+)/m)[1], page));
  return items.length > 0 ? { ...item, items, collapsed: true } : item;
}
