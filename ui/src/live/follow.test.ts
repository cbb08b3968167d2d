import { afterEach, expect, test, vi } from 'vitest';
import { createStore } from '../state/store';
import { follow, type Live } from './follow';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const reply = (value: string, index: number, hasLeader = true) =>
  Response.json(value, { headers: { 'X-Consul-Index': `${index}`, 'X-Consul-KnownLeader': `${hasLeader}` } });

/** Runs `follow` against these responses. Returns the index of each request, and each published state. */
async function run(...replies: Response[]) {
  const stop = new AbortController();
  const state = createStore<Live<unknown>>({});
  const indexes: number[] = [];
  const published: Live<unknown>[] = [];
  state.subscribe(() => published.push(state.get()));
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.stubGlobal('fetch', async (url: string) => {
    indexes.push(Number(new URL(url, 'http://host').searchParams.get('index')));
    if (replies.length === 0) stop.abort();
    return replies.shift() ?? reply('after the stop', 99);
  });
  const following = follow('/v1/x', 0, state, stop.signal);
  while (!stop.signal.aborted) await vi.advanceTimersToNextTimerAsync();
  await following;
  return { indexes, published, values: published.map(({ data }) => data) };
}

test('each request waits at the index of the last reply, and an equal reply is not published', async () => {
  expect(await run(reply('a', 5), reply('a', 6), reply('b', 7))).toMatchObject({
    indexes: [0, 5, 6, 7],
    values: ['a', 'b'],
  });
});

test('an equal reply is published when entries are now hidden from it', async () => {
  const filtered = reply('a', 6);
  filtered.headers.set('X-Consul-Results-Filtered-By-ACLs', 'true');
  const { published } = await run(reply('a', 5), filtered);
  expect(published.map(({ isFiltered }) => isFiltered)).toEqual([false, true]);
});

test('an index that goes back starts over', async () => {
  expect((await run(reply('a', 9), reply('b', 3), reply('b', 3))).indexes).toEqual([0, 9, 0, 3]);
});

test('the last reply stays through an error, and the retry does not block', async () => {
  const { indexes, values, published } = await run(reply('a', 5), new Response('', { status: 500 }), reply('a', 5));
  expect(indexes).toEqual([0, 5, 0, 5]);
  expect(values).toEqual(['a', 'a', 'a']);
  expect(published.map(({ error }) => !!error)).toEqual([false, true, false]);
});

test('a denial removes the last reply', async () => {
  expect((await run(reply('a', 5), new Response('', { status: 403 }))).values).toEqual(['a', undefined]);
});

test('a reply without a leader is polled until there is one', async () => {
  const { indexes, published } = await run(reply('a', 5, false), reply('a', 5));
  expect(indexes).toEqual([0, 0, 5]);
  expect(published.map(({ isStale }) => isStale)).toEqual([true, false]);
});

// https://github.com/hashicorp/consul/issues/12503
test("a proxy's timeout is an error only for a request that does not block", async () => {
  const timeout = () => new Response('', { status: 504 });
  const { published } = await run(reply('a', 5), timeout(), reply('b', 6), timeout(), timeout());
  expect(published.map(({ error }) => !!error)).toEqual([false, false, true]);
});
