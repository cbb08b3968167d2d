// Builds the documentation site from the repository's Markdown files, which stay where they are. Run it with eng/docs.sh.
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { checkAnchors, downloads, recordPage, repositoryLinks } from './links.js';
import { plainMarkdown } from './markdown.js';
import { root, routeOf } from './pages.js';
import { rowAnchors, search } from './search.js';
import { sidebar } from './sidebar.js';

const modules = join(root, 'site/node_modules');

export default defineConfig({
  title: 'Praetor',
  description: 'Service discovery, health checks, DNS, a KV store and a service mesh, compatible with Consul.',
  head: [['link', { rel: 'icon', href: '/logo.svg' }]],
  srcDir: root,
  srcExclude: ['artifacts/**', 'src/**', 'ui/**'],
  outDir: join(root, 'artifacts/site'),
  cacheDir: join(root, 'artifacts/site-cache'),
  rewrites: routeOf,
  metaChunk: true,
  ignoreDeadLinks: 'localhostLinks',
  markdown: {
    // The same anchors as on GitHub, so that a link works in both places.
    anchor: { slugify: slug },
    attrs: { disable: true },
    linkify: false,
    config: (md) => md.use(plainMarkdown).use(repositoryLinks).use(rowAnchors),
  },
  themeConfig: {
    logo: '/logo.svg',
    nav: [
      { text: 'Try it', link: '/docs/get-started/install' },
      { text: 'Runbook', link: '/docs/howto/runbook' },
      { text: 'Troubleshooting', link: '/docs/troubleshooting' },
      { text: 'All pages', link: '/docs/' },
      { text: 'Changelog', link: '/CHANGELOG' },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search,
  },
  vite: {
    // The pages are outside this directory, so Node.js cannot find Vue from them.
    resolve: { alias: { vue: join(modules, 'vue') } },
    // The search index is one large chunk, which the browser loads only for a search.
    build: { chunkSizeWarningLimit: 5000, reportCompressedSize: false },
  },
  transformHtml: (_html, _file, { page, content }) => recordPage(page, content),
  buildEnd({ outDir }) {
    checkAnchors();
    for (const file of downloads) cpSync(join(root, file), join(outDir, file));
    cpSync(join(root, 'ui/src/shell/logo.svg'), join(outDir, 'logo.svg'));
    // Mermaid's own bundle saves the time that Vite would need to bundle its sources.
    cpSync(join(modules, 'mermaid/dist/mermaid.min.js'), join(outDir, 'mermaid.min.js'));
  },
});
