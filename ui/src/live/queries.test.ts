import { expect, test, vi } from 'vitest';
import { follow } from './follow';

vi.mock('./follow', () => ({ follow: vi.fn() }));
vi.mock('../api/token', () => ({ token: { subscribe: vi.fn() } }));

test('a query stays stopped until its tab is visible again', async () => {
  const tab = Object.assign(new EventTarget(), { hidden: false });
  vi.stubGlobal('document', tab);
  const { liveQuery } = await import('./queries');
  liveQuery('/v1/catalog/nodes', 0).subscribe(vi.fn());

  for (const isHidden of [true, false]) {
    tab.hidden = isHidden;
    tab.dispatchEvent(new Event('visibilitychange'));
    const running = vi.mocked(follow).mock.calls.filter(([, , , stop]) => !stop.aborted);
    expect(running).toHaveLength(isHidden ? 0 : 1);
  }
});
