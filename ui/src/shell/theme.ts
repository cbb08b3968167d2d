import { preference } from '../state/preferences';

/** Defaults to the system's theme until the user chooses one. */
export const theme = preference(
  'theme',
  ['light', 'dark'],
  matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light',
);
