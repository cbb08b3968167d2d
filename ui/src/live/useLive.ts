import { useSyncExternalStore } from 'react';
import { type Query, withQuery } from '../api/url';
import { createStore } from '../state/store';
import type { Live } from './follow';
import { liveQuery } from './queries';

const unasked = createStore<Live<unknown>>({});

/**
 * The current answer to a GET, followed by blocking queries, or polled if `pollSeconds` is given. Without a target nothing is asked.
 *
 * A browser has six connections to a host for all its tabs, so a page blocks on two queries at most and polls the others.
 * Any server may answer (unless the query says `stale: false`), because the console is needed most when there is no leader.
 */
export function useLive<T>(target: string | null, query: Query, pollSeconds = 0): Live<T> {
  const live = target === null ? undefined : liveQuery(withQuery(target, { stale: true, ...query }), pollSeconds);
  return useSyncExternalStore((live ?? unasked).subscribe, (live?.state ?? unasked).get) as Live<T>;
}
