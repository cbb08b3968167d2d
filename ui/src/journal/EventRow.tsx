import type { ReactNode } from 'react';
import { StateBadge } from '../health/StateBadge';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { isMaintenance } from './causes';
import { type JournalEvent, topics } from './journal';
import { Moment } from './Moment';
import { useText } from './messages';

interface Props {
  dc: string;
  event: JournalEvent;
  /** Whether the row is listed below the row of its cause. */
  isRelated?: boolean;
  onOpen: () => void;
  children?: ReactNode;
}

export function EventRow({ dc, event, isRelated, onOpen, children }: Props) {
  const t = useText();
  const { label, to } = describeSubject(dc, event);
  const isOnNode = event.Node && event.Node !== label;
  return (
    <li className={`journal-event ${isRelated ? 'is-related' : ''}`}>
      <span className="muted small">
        <Moment time={event.Time} />
      </span>
      <span>
        <Outcome event={event} />
      </span>
      <div className="journal-subject">
        <span className="muted">{t[event.Kind]}</span>{' '}
        {to ? (
          <Link className="name" to={to}>
            {label}
          </Link>
        ) : (
          <b>{label}</b>
        )}
        {event.Kind === 'check' && ` · ${event.Name}`}
        {isOnNode && <span className="muted"> · {event.Node}</span>}
        {event.Detail && event.Detail !== label && event.Status !== 'passing' && (
          <p className="muted small mono">{event.Detail}</p>
        )}
        {children}
      </div>
      <div className="row">
        {!isObservation(event) && <Author event={event} />}
        {event.Kind === 'key' && !event.HasValues && (event.Action === 'updated' || event.Action === 'deleted') && (
          <span className="muted small" title={t.valueNotKeptAdvice}>
            {t.valueNotKept}
          </span>
        )}
        {event.HasValues && (
          <button type="button" className="button small" onClick={onOpen}>
            {t.showChange}
          </button>
        )}
      </div>
    </li>
  );
}

/** The token of such an event only reported a check's result. Naming the token would read as blame. */
const isObservation = (event: JournalEvent) => Boolean(event.Status) && !isMaintenance(event);

export function Author({ event: { AccessorID, Author, Subject } }: { event: JournalEvent }) {
  const t = useText();
  return (
    AccessorID && (
      <span className="muted small" title={AccessorID}>
        {t.by(Subject ?? Author ?? `${t.token} ${AccessorID.slice(0, 8)}`)}
      </span>
    )
  );
}

function Outcome({ event }: { event: JournalEvent }) {
  const t = useText();
  const { Kind, Action, Status } = event;
  const failing = isMaintenance(event) ? 'maintenance' : 'critical';
  if (Status)
    return (
      <StateBadge
        state={Status === 'passing' || Status === 'warning' ? Status : failing}
        label={Kind === 'member' ? t[Action] : undefined}
      />
    );
  return <span className={`badge ${Action === 'created' ? '' : 'accent'}`}>{t[Action]}</span>;
}

/** Returns the label of the object that an event is about, and the path of its page. */
export function describeSubject(
  dc: string,
  { Kind, Name, Node, Service, Detail }: JournalEvent,
): { label: string; to?: string } {
  if (Kind === 'key') return { label: Name || '/', to: paths.key(dc, Name) };
  if (topics.access.some((kind) => kind === Kind))
    return {
      label: (Kind !== 'auth-method' && Detail) || Name,
      to: paths.aclObject(dc, Kind === 'policy' ? 'policies' : `${Kind}s`, Name),
    };
  if (Kind === 'service') return { label: Name, to: paths.instance(dc, Service ?? '', Node ?? '', Name) };
  if (Service) return { label: Kind === 'config-entry' ? Name : Service, to: paths.service(dc, Service) };
  return Node ? { label: Node, to: paths.node(dc, Node) } : { label: Name };
}
