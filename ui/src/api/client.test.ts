import { afterEach, expect, test, vi } from 'vitest';
import { request } from './client';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const unanswered = (_: string, { signal }: RequestInit) =>
  new Promise((_, reject) => signal?.addEventListener('abort', () => reject(signal.reason)));

test('a write without a reply asks other tabs for a connection, and fails in the end', async () => {
  const otherTab = new BroadcastChannel('praetor.connections');
  const asked = new Promise((resolve) => otherTab.addEventListener('message', resolve));
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.stubGlobal('fetch', unanswered);
  const write = request('PUT', '/v1/txn');
  vi.runAllTimers();
  await expect(write).rejects.toMatchObject({ status: 0 });
  await asked;
  otherTab.close();
});

test('a blocking query is sent again when another tab needs its connection', async () => {
  const otherTab = new BroadcastChannel('praetor.connections');
  vi.stubGlobal('fetch', vi.fn().mockImplementationOnce(unanswered).mockResolvedValue(new Response('second')));
  const query = request('GET', '/v1/kv/a', { query: { index: 5 } });
  otherTab.postMessage('release');
  expect(await (await query).text()).toBe('second');
  otherTab.close();
});
