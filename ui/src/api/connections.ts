// All tabs share the browser's six connections to a host, and the blocking queries of three visible windows use them
// all. When a request is delayed, this channel tells the other tabs to restart their blocking queries. The browser then
// queues those queries behind the delayed request.
const otherTabs = new BroadcastChannel('praetor.connections');

const releaseAfterSeconds = 1;

/** Far above the 7 s for which a server holds a request during an election. A stopped agent would never respond. */
const headersSecondsMax = 60;

/** Sends a non-blocking request. Fails if the response headers do not arrive in time. */
export async function fetchPromptly(url: string, init: RequestInit): Promise<Response> {
  const timeout = new AbortController();
  const timers = [
    setTimeout(() => otherTabs.postMessage('release'), releaseAfterSeconds * 1000),
    setTimeout(() => timeout.abort(new Error(`No response within ${headersSecondsMax} s.`)), headersSecondsMax * 1000),
  ];
  return fetchUntil(timeout.signal, url, init).finally(() => timers.forEach(clearTimeout));
}

/** Sends a blocking query. Until the headers arrive, it restarts whenever another tab needs the connection. */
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
