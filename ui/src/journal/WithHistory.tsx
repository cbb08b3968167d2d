import type { ComponentProps, ReactNode } from 'react';
import { useSearchParam } from '../routing/location';
import { Events } from './Events';
import { useText } from './messages';

/**
 * Adds a history tab to the page of an object, even a deleted one. The children stay mounted, so they keep unsaved
 * edits.
 */
export function WithHistory({ children, ...events }: ComponentProps<typeof Events> & { children: ReactNode }) {
  const t = useText();
  const [tab, setTab] = useSearchParam('tab');
  const showsHistory = tab === 'history';
  return (
    <>
      <div className="tabs">
        <button type="button" aria-pressed={!showsHistory} onClick={() => setTab('')}>
          {t.current}
        </button>
        <button type="button" aria-pressed={showsHistory} onClick={() => setTab('history')}>
          {t.history}
        </button>
      </div>
      <div className={showsHistory ? undefined : 'stack'} hidden={showsHistory}>
        {children}
      </div>
      {showsHistory && <Events {...events} />}
    </>
  );
}
