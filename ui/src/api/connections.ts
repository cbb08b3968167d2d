// A browser has six connections to a host for all its tabs, and the blocking queries of three visible windows take them all.
// A request that waits therefore has the other tabs send their blocking queries again, which queues those behind it.
const otherTabs = new BroadcastChannel('praetor.connections');

const releaseAfterSeconds = 1;

/** Far above the 7 s for which a server holds a request during an election. A stopped agent would never answer. */
const headersSecondsMax = 60;

/** For a request that the agent answers at once. Fails if the answer does not begin in time. */
export async function fetchPromptly(url: string, init: RequestInit): Promise<Response> {
  const timeout = new AbortController();
  const timers = [
    setTimeout(() => otherTabs.postMessage('release'), releaseAfterSeconds * 1000),
    setTimeout(() => timeout.abort(new Error(`No answer within ${headersSecondsMax} s.`)), headersSecondsMax * 1000),
  ];
  return fetchUntil(timeout.signal, url, init).finally(() => timers.forEach(clearTimeout));
}

/** For a blocking query. Until its answer begins, it is sent again whenever another tab needs the connection. */
export async function fetchBlocking(url: string, init: RequestInit): Promise<Response> {
  for (;;) {
    const released = new AbortController();
    const release = () => released.abort();
    otherTabs.addEventListener('message', release);
    try {
      return await fetchUntil(released.signal, url, init);
    } catch (error) {
      if (!released.signal.aborted) throw error;
    } finally {
      otherTabs.removeEventListener('message', release);
    }
  }
}

const fetchUntil = (stop: AbortSignal, url: string, init: RequestInit) =>
  fetch(url, { ...init, signal: init.signal ? AbortSignal.any([stop, init.signal]) : stop });
