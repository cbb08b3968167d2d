import { preference } from '../state/preferences';

/** The system's theme until the reader chooses one. */
export const theme = preference(
  'theme',
  ['light', 'dark'],
  matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light',
);
