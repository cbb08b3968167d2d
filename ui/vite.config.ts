import { defineConfig } from 'vitest/config';

export default defineConfig({
  // The agent chooses the path at run time, through the <base> element of index.html.
  base: './',
  build: {
    // The first versions with light-dark() and AbortSignal.any().
    target: ['chrome123', 'firefox124', 'safari17.5'],
    modulePreload: { polyfill: false },
    // The icons are marked "use client", which means nothing without server rendering.
    rolldownOptions: { checks: { moduleLevelDirective: false } },
    license: { fileName: 'licenses.txt' },
  },
  test: { include: ['src/**/*.test.ts'], setupFiles: 'src/api/testSettings.ts', testTimeout: 60_000 },
});
