import type { ComponentProps, ReactNode } from 'react';
import { useSearchParam } from '../routing/location';
import { Events } from './Events';
import { useText } from './messages';

/** Gives the page of an object, also of a deleted one, a tab with its past. The children stay mounted, with their unsaved edits. */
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
