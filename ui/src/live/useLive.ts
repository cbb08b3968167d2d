import { useSyncExternalStore } from 'react';
import { type Query, withQuery } from '../api/url';
import { createStore } from '../state/store';
import type { Live } from './follow';
import { liveQuery } from './queries';

const unasked = createStore<Live<unknown>>({});

/**
 * Returns the current response to a GET request. It uses blocking queries, or polls if `pollSeconds` is given. A null
 * `target` sends no request.
 *
 * All tabs share the browser's six connections to a host, so a page should use at most two blocking queries and poll
 * the rest. Reads are stale unless the query sets `stale: false`, because the web UI is needed most when there is no
 * leader.
 */
export function useLive<T>(target: string | null, query: Query, pollSeconds = 0): Live<T> {
  const live = target === null ? undefined : liveQuery(withQuery(target, { stale: true, ...query }), pollSeconds);
  return useSyncExternalStore((live ?? unasked).subscribe, (live?.state ?? unasked).get) as Live<T>;
}
