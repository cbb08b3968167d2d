import { classifyFailure, ProxyError } from '../api/ApiError';
import { request } from '../api/client';
import type { Store } from '../state/store';
import { findNeeds, type Needs } from './needs';
import { nextIndex, pauseAfterFailures, pauseAfterResponse } from './pacing';

export interface Live<T> {
  /**
   * The last response, which is kept after errors other than a denial. It is undefined before the first response, and
   * null after a 404.
   */
  data?: T | null;
  error?: unknown;
  /** The response came from a server that knows no leader. */
  isStale?: boolean;
  /** ACLs filtered entries out of the response. */
  isFiltered?: boolean;
  needs?: Needs;
}

const waitSeconds = 45; // With the agent's jitter, below the timeouts that haproxy (50 s) and nginx (60 s) come with.
const responseSecondsMax = 20; // Above the 7 s for which a server holds a request during an election.
const pollSecondsWithoutIndex = 5;

/** Updates `state` from `url` until `stop` aborts. Uses blocking queries, or polls if `pollSeconds` is not 0. */
export async function follow(url: string, pollSeconds: number, state: Store<Live<unknown>>, stop: AbortSignal) {
  let index = 0;
  let failures = 0;
  let previous: Awaited<ReturnType<typeof read>> | undefined;
  while (!stop.aborted) {
    try {
      const reply = await read(url, index, stop);
      if (stop.aborted) return;
      const { text, isStale, isFiltered } = reply;
      if (text !== previous?.text || isStale !== previous.isStale || isFiltered !== previous.isFiltered)
        state.set({ data: JSON.parse(text), isStale, isFiltered, needs: findNeeds(url) });
      previous = reply;
      failures = 0;
      // The end of an election does not wake a blocking query, so poll while the response is stale.
      const seconds = pollSeconds || (isStale || !reply.index ? pollSecondsWithoutIndex : 0);
      index = seconds ? 0 : nextIndex(index, reply.index);
      await pause(Math.max(seconds * 1000, pauseAfterResponse(text.length)));
    } catch (error) {
      if (stop.aborted) return;
      // A proxy may time out a blocking query. The retry does not block, so it shows whether there is a real error.
      const isWaitEnded = index > 0 && error instanceof ProxyError && error.status === 504;
      if (!isWaitEnded) state.set(classifyFailure(error) === 'denied' ? { error } : { ...state.get(), error });
      previous = undefined;
      index = 0;
      await pause(pauseAfterFailures(++failures));
    }
  }
}

async function read(url: string, index: number, stop: AbortSignal) {
  const timeout = AbortSignal.timeout((responseSecondsMax + (index ? waitSeconds : 0)) * 1000);
  const response = await request('GET', url, {
    query: index ? { index, wait: `${waitSeconds}s` } : {},
    signal: AbortSignal.any([stop, timeout]),
    accept: [404],
  });
  const text = await response.text();
  return {
    text: response.ok ? text : 'null',
    index: Number(response.headers.get('X-Consul-Index')),
    // A response from a client agent's streaming backend never reports a leader.
    isStale:
      response.headers.get('X-Consul-KnownLeader') === 'false' &&
      response.headers.get('X-Consul-Query-Backend') !== 'streaming',
    isFiltered: response.headers.get('X-Consul-Results-Filtered-By-ACLs') === 'true',
  };
}

const pause = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds));
