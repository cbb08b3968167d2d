import type { Page } from '@playwright/test';

export const card = (page: Page, name: string) => page.getByRole('region', { name });

export const row = (page: Page, text: string) => page.locator('.table tbody tr', { hasText: text });

export const firstColumn = (page: Page) => page.locator('.table tbody td:first-child');

export const connection = (page: Page) => page.getByRole('status', { name: 'Connection' });

export const button = (page: Page, name: string) => page.getByRole('button', { name });

export const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });

export const submit = (page: Page) => page.locator('dialog [type="submit"]');
