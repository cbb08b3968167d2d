import { vi } from 'vitest';

// Unit tests have no page to read the settings from.
vi.mock('./settings', () => ({ settings: { ProxyPrefix: '' }, apiRoot: 'http://host' }));
