import { execSync } from 'node:child_process';
import { defineConfig } from '@playwright/test';

export default defineConfig({
  testDir: 'e2e',
  outputDir: '../artifacts/web-ui/results',
  globalSetup: './e2e/clusters/setup.ts',
  // The tests share the clusters. With one worker the projects run in the order below.
  workers: 1,
  retries: 0,
  // With a broken cluster, every remaining test would wait for its timeout.
  maxFailures: 5,
  // These take too long for every push.
  grepInvert: process.env.PRAETOR_TESTS === 'full' ? undefined : /@full/,
  forbidOnly: true,
  timeout: 300_000,
  expect: { timeout: 90_000 },
  reporter: 'list',
  use: {
    viewport: { width: 1360, height: 860 },
    locale: 'en-US',
    screenshot: 'only-on-failure',
    launchOptions: {
      executablePath: process.env.CHROMIUM ?? execSync('command -v chromium', { encoding: 'utf8' }).trim(),
      args: ['--disable-gpu', '--disable-quic'],
    },
  },
  projects: [
    { name: 'pages', testMatch: '*.spec.ts', testIgnore: 'outages.spec.ts' },
    { name: 'outages', testMatch: 'outages.spec.ts' },
    { name: 'screenshots', testMatch: 'screenshots.ts' },
    { name: 'measure', testMatch: '*.measure.ts' },
  ],
});
