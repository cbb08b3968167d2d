import { token } from '../api/token';
import { createStore, type Store } from '../state/store';
import { follow, type Live } from './follow';

/** How many queries without subscribers stay cached, so that the Back button is instant. The oldest is evicted. */
const unreadMax = 16;

const queries = new Map<string, LiveQuery>();

/** Whether any query with a subscriber has data that may be outdated. */
export const isOutdated = createStore(false);

/** A query that all subscribers to a URL share. It runs only while it has a subscriber and the tab is visible. */
class LiveQuery {
  readonly state: Store<Live<unknown>> = createStore({});
  readers = 0;
  private running?: AbortController;

  constructor(
    readonly url: string,
    private readonly pollSeconds: number,
  ) {
    this.state.subscribe(publishOutdated);
  }

  readonly subscribe = (listener: () => void) => {
    const unsubscribe = this.state.subscribe(listener);
    this.readers++;
    this.reconcile();
    return () => {
      unsubscribe();
      this.readers--;
      // Deferred, so that a query continues when the next page reads it too.
      queueMicrotask(() => {
        this.reconcile();
        dropUnread();
      });
    };
  };

  reconcile() {
    if (this.readers === 0 || document.hidden) this.stop();
    else if (!this.running) {
      this.running = new AbortController();
      void follow(this.url, this.pollSeconds, this.state, this.running.signal);
    }
    publishOutdated();
  }

  stop() {
    this.running?.abort();
    this.running = undefined;
  }
}

export function liveQuery(url: string, pollSeconds: number): LiveQuery {
  const key = `${pollSeconds} ${url}`;
  const query = queries.get(key) ?? new LiveQuery(url, pollSeconds);
  queries.delete(key);
  queries.set(key, query);
  return query;
}

/** Counts the calls of `refresh`. */
export const refreshes = createStore(0);

/** Restarts every active query immediately, and retries every failed request of `useResponse`. */
export function refresh() {
  refreshes.set(refreshes.get() + 1);
  for (const query of queries.values()) {
    query.stop();
    query.reconcile();
  }
}

function dropUnread() {
  const unread = [...queries].filter(([, query]) => query.readers === 0);
  for (const [key] of unread.slice(0, -unreadMax)) queries.delete(key);
}

function publishOutdated() {
  // The token may be read from another datacenter than the page's data.
  const isOfPage = (query: LiveQuery) => query.readers > 0 && !query.url.startsWith('/v1/acl/token/self');
  const shown = [...queries.values()].filter(isOfPage).map((query) => query.state.get());
  isOutdated.set(shown.some((live) => live.data !== undefined && (live.error || live.isStale)));
}

document.addEventListener('visibilitychange', refresh);

// Data that was read with one token must not be shown after a switch to another token.
token.subscribe(() => {
  for (const query of [...queries.values()]) query.state.set({});
  refresh();
});
