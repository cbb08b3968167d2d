import type { ReactNode } from 'react';
import { match } from '../routing/match';
import { NoPage } from './NoPage';

/** The values of a pattern; a route reads only those that its pattern names. */
type Values = Record<'dc' | 'name' | 'node' | 'id' | 'rest', string>;

/** The first pattern that matches gives the page. */
const routes: Record<string, (values: Values) => ReactNode> = {
  // The catalog

  // The cluster

  // The key/value store

  // Everything else
  ':dc/:name/*': ({ dc, name }) => <NoPage dc={dc} section={name} />,
};

export function pageAt(path: string): ReactNode {
  for (const [pattern, page] of Object.entries(routes)) {
    const values = match(pattern, path);
    if (values) return page(values as Values);
  }
  return null;
}
