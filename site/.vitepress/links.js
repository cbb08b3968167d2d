// Makes the repository's relative links work on the site. VitePress checks links to pages, and this file checks files and anchors.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pagesIn, root, routeOf } from './pages.js';

/** Linked files that are not pages, such as the OpenAPI file. The build copies them into the site. */
export const downloads = new Set();

const renderedPages = new Map();

export function repositoryLinks(md) {
  md.core.ruler.push('repository-links', ({ tokens, env }) => {
    for (const token of tokens.flatMap((block) => block.children ?? [])) {
      if (token.type === 'link_open') rewrite(token, env.relativePath);
    }
  });
}

function rewrite(link, page) {
  const [, target, anchor] = link.attrGet('href').match(/^([^#]*)(.*)/);
  if (target === '' || target.includes(':')) return;
  const path = join(dirname(page), target);
  if (!existsSync(join(root, path))) throw new Error(`${page} links to ${target}, which does not exist.`);
  // A link to a directory leads to its first page.
  const file = pagesIn(path)[0] ?? path;
  link.attrSet('href', `/${routeOf(file)}${anchor}`);
  if (!file.endsWith('.md')) {
    link.attrSet('download', '');
    downloads.add(file);
  }
}

export function recordPage(page, html) {
  renderedPages.set(`/${page.replace(/(^|\/)index\.md$/, '$1').replace(/\.md$/, '.html')}`, html);
}

export function checkAnchors() {
  const broken = [];
  for (const [page, html] of renderedPages) {
    for (const [, target = page, anchor] of html.matchAll(/ href="(\/[^"#]*)?#([^"]+)"/g)) {
      if (!renderedPages.get(target)?.includes(` id="${anchor}"`)) broken.push(`${page} links to ${target}#${anchor}`);
    }
  }
  if (broken.length > 0) throw new Error(`These anchors do not exist:\n${broken.join('\n')}`);
}
