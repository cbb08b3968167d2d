import { lazy, Suspense, useState } from 'react';
import { CauseRow } from '../journal/CauseRow';
import type { Cause } from '../journal/causes';
import type { JournalEvent } from '../journal/journal';
import { useText } from './messages';

const ChangeDialog = lazy(() => import('../journal/ChangeDialog'));

const shownFirst = 2;

/** Names the changes that the charts mark, also for readers without a pointer. */
export function Changes({ dc, causes }: { dc: string; causes: Cause[] }) {
  const t = useText();
  const [showsAll, setShowsAll] = useState(false);
  const [opened, setOpened] = useState<JournalEvent>();
  return (
    <>
      {causes.length > 0 && (
        <ul className="items journal traffic-changes" aria-label={t.marked}>
          <li className="row muted small">
            <span className="grow">▼ {t.marked}</span>
            {causes.length > shownFirst && (
              <button type="button" className="button small quiet" onClick={() => setShowsAll(!showsAll)}>
                {showsAll ? t.showLatest : t.showAll(causes.length)}
              </button>
            )}
          </li>
          {causes.slice(0, showsAll ? undefined : shownFirst).map((cause) => (
            <CauseRow key={`${cause.lead.Index}.${cause.lead.Part}`} dc={dc} cause={cause} onOpen={setOpened} />
          ))}
        </ul>
      )}
      <Suspense>{opened && <ChangeDialog dc={dc} event={opened} onClose={() => setOpened(undefined)} />}</Suspense>
    </>
  );
}
