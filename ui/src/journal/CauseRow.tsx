import { useState } from 'react';
import { distinct } from '../catalog/search';
import { type Cause, parseServiceName } from './causes';
import { describeSubject, EventRow } from './EventRow';
import type { JournalEvent } from './journal';
import { useText } from './messages';

const namesMax = 4;

/** One row for a cause, which the user can expand to all of its events. */
export function CauseRow({
  dc,
  cause: { lead, events },
  mayBeCut,
  onOpen,
}: {
  dc: string;
  cause: Cause;
  /** Whether another page may have further events of this cause. */
  mayBeCut?: boolean;
  onOpen: (event: JournalEvent) => void;
}) {
  const t = useText();
  const [isExpanded, setExpanded] = useState(false);
  const formatName = (event: JournalEvent) => parseServiceName(event) ?? describeSubject(dc, event).label;
  const names = distinct(events.map(formatName)).filter((name) => name !== formatName(lead));
  return (
    <>
      <EventRow dc={dc} event={lead} onOpen={() => onOpen(lead)}>
        {events.length > 1 && (
          <p className="muted small">
            {names.length > 0 && `${t.affects(names.slice(0, namesMax), Math.max(0, names.length - namesMax))} `}
            <button
              type="button"
              className="journal-expand"
              aria-expanded={isExpanded}
              onClick={() => setExpanded(!isExpanded)}
            >
              {(mayBeCut ? t.relatedOnPage : t.related)(events.length - 1)}
            </button>
          </p>
        )}
      </EventRow>
      {isExpanded &&
        events
          .filter((event) => event !== lead)
          .map((event) => (
            <EventRow
              key={`${event.Index}.${event.Part}`}
              dc={dc}
              event={event}
              isRelated
              onOpen={() => onOpen(event)}
            />
          ))}
    </>
  );
}
