import './journal.css';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import { Card } from '../design/Card';
import { formatDate } from '../i18n/format';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { EventRow } from './EventRow';
import { type JournalEvent, type JournalPage, journalPath, type Selection } from './journal';
import { useText } from './messages';

const ChangeDialog = lazy(() => import('./ChangeDialog'));

const pollSeconds = 2;

interface Props {
  dc: string;
  of: Selection;
  title?: string;
  limit?: number;
  aside?: (page: JournalPage) => ReactNode;
}

/** The selected events of the servers' journal, a page at a time. Another selection begins with its newest page. */
export const Events = (props: Props) => <Pages key={JSON.stringify([props.dc, props.of])} {...props} />;

function Pages({ dc, of, title, limit = 50, aside }: Props) {
  const t = useText();
  const [starts, setStarts] = useState<(string | undefined)[]>([]);
  const [opened, setOpened] = useState<JournalEvent>();
  // Servers may know different parts of the past, so all pages come from the leader. Without one, the agent asks another.
  const live = useLive<JournalPage>(
    journalPath,
    { dc, ...of, limit, before: starts.at(-1), stale: false },
    pollSeconds,
  );
  return (
    <Card title={title ?? t.events} aside={live.data && aside?.(live.data)}>
      <Loaded live={live}>
        {({ Events, KnownSince, Next }) => (
          <ul className="items journal">
            {Events.map((event) => (
              <EventRow key={`${event.Index}.${event.Part}`} dc={dc} event={event} onOpen={() => setOpened(event)} />
            ))}
            {Events.length === 0 && <li className="muted">{t.none}</li>}
            <li className="row">
              <span className="muted small grow">{t.knownSince(formatDate(KnownSince))}</span>
              {starts.length > 0 && (
                <button type="button" className="button small" onClick={() => setStarts(starts.slice(0, -1))}>
                  {t.newer}
                </button>
              )}
              {Next && (
                <button type="button" className="button small" onClick={() => setStarts([...starts, Next])}>
                  {t.older}
                </button>
              )}
            </li>
          </ul>
        )}
      </Loaded>
      <Suspense>{opened && <ChangeDialog dc={dc} event={opened} onClose={() => setOpened(undefined)} />}</Suspense>
    </Card>
  );
}
