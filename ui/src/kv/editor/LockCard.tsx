import { useState } from 'react';
import { request } from '../../api/client';
import { path } from '../../api/url';
import { Card } from '../../design/Card';
import { Confirm } from '../../design/Confirm';
import { Properties } from '../../design/Properties';
import { refresh } from '../../live/queries';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { paths } from '../../routing/paths';
import { useText } from './messages';

interface Session {
  Name: string;
  Node: string;
  Behavior: string;
  TTL: string;
  /** Nanoseconds. */
  LockDelay: number;
}

/** Slow polling is enough, because a session does not change, and the KV entry shows when it is invalidated. */
const pollSeconds = 10;

/** The session that holds the lock on a key. */
export function LockCard({ dc, id }: { dc: string; id: string }) {
  const t = useText();
  const session = useLive<Session[]>(path`/v1/session/info/${id}`, { dc }, pollSeconds).data?.[0];
  const [isAsking, setAsking] = useState(false);
  const effect = session?.Behavior === 'delete' ? t.keysDeleted : t.locksReleased;
  const facts = session && {
    [t.sessionName]: session.Name,
    [t.node]: <Link to={paths.node(dc, session.Node)}>{session.Node}</Link>,
    TTL: session.TTL,
    [t.lockDelay]: `${session.LockDelay / 1e9}s`,
    [t.whenItEnds]: effect,
  };
  return (
    <Card
      title={t.locked}
      aside={
        session && (
          <button type="button" className="button small danger" onClick={() => setAsking(true)}>
            {t.invalidate}
          </button>
        )
      }
    >
      <Properties properties={{ ID: <code>{id}</code>, ...facts }} />
      {isAsking && (
        <Confirm
          title={t.invalidateTitle(session?.Name || id)}
          action={t.invalidate}
          isDestructive
          onConfirm={() => request('PUT', path`/v1/session/destroy/${id}`, { query: { dc } }).then(refresh)}
          onClose={() => setAsking(false)}
        >
          <p>
            {effect} {t.noUndo}
          </p>
          {session && session.LockDelay > 0 && <p>{t.delaysLocks(session.LockDelay / 1e9)}</p>}
        </Confirm>
      )}
    </Card>
  );
}
