import './journal.css';
import { lazy, type ReactNode, Suspense, useMemo, useState } from 'react';
import { Card } from '../design/Card';
import { formatDate } from '../i18n/format';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { CauseRow } from './CauseRow';
import { byCause, findNewest, newestFirst } from './causes';
import { type JournalEvent, type JournalPage, journalPath, type Selection } from './journal';
import { useText } from './messages';

const ChangeDialog = lazy(() => import('./ChangeDialog'));

const pollSeconds = 2;

/** The most events that the servers return at once. */
const eventsMax = 1000;

interface Props {
  dc: string;
  of: Selection;
  title?: string;
  /** The number of rows on a page. */
  limit?: number;
  aside?: (page: JournalPage) => ReactNode;
}

/** Shows the selected journal events, one page at a time. Changing the selection returns to the newest page. */
export const Events = (props: Props) => <Pages key={JSON.stringify([props.dc, props.of])} {...props} />;

function Pages({ dc, of, title, limit = 50, aside }: Props) {
  const t = useText();
  const [starts, setStarts] = useState<(string | undefined)[]>([]);
  const [opened, setOpened] = useState<JournalEvent>();
  const [eventCount, setEventCount] = useState(limit);
  // The servers' journals may cover different periods, so all pages come from the leader. If there is no leader, the
  // agent queries another server.
  const live = useLive<JournalPage>(
    journalPath,
    { dc, ...of, limit: eventCount, before: starts.at(-1), stale: false },
    eventCount < eventsMax ? pollSeconds : 2 * pollSeconds,
  );
  const causes = useMemo(() => byCause(live.data?.Events ?? []), [live.data]);
  // One cause can have more events than a page has rows. Read on until the page is full.
  if (live.data?.Next && causes.length < limit && live.data.Events.length === eventCount && eventCount < eventsMax)
    setEventCount(Math.min(eventsMax, 4 * eventCount));
  const rows = causes.slice(0, limit).sort((a, b) => newestFirst(a.lead, b.lead));
  const unlisted = causes[limit] && findNewest(causes[limit]);
  const next = unlisted ? `${unlisted.Index}.${unlisted.Part + 1}` : live.data?.Next;
  // A write with more events than one response can hold continues on the neighbouring page.
  const cutIndexes = [starts.at(-1), live.data?.Next].map((position) => Number.parseInt(position ?? '', 10));
  return (
    <Card title={title ?? t.events} aside={live.data && aside?.(live.data)}>
      <Loaded live={live}>
        {({ Events, KnownSince }) => (
          <ul className="items journal">
            {rows.map((cause) => (
              <CauseRow
                key={`${cause.lead.Index}.${cause.lead.Part}`}
                dc={dc}
                cause={cause}
                mayBeCut={cause.events.some(({ Index }) => cutIndexes.includes(Index))}
                onOpen={setOpened}
              />
            ))}
            {Events.length === 0 && <li className="muted">{t.none}</li>}
            <li className="row">
              <span className="muted small grow">{t.knownSince(formatDate(KnownSince))}</span>
              {starts.length > 0 && (
                <button type="button" className="button small" onClick={() => setStarts(starts.slice(0, -1))}>
                  {t.newer}
                </button>
              )}
              {next && (
                <button type="button" className="button small" onClick={() => setStarts([...starts, next])}>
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
