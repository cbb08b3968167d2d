import { Lock } from 'lucide-react';
import { useState } from 'react';
import { request } from '../api/client';
import { path } from '../api/url';
import { groupBy } from '../catalog/instances';
import { matches } from '../catalog/search';
import { rowsMax } from '../catalog/summary';
import type { CatalogNode } from '../catalog/types';
import { Confirm } from '../design/Confirm';
import { Items } from '../design/Items';
import { toast } from '../design/Toasts';
import { KeySample } from '../kv/actions/KeySample';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useText } from './messages';

interface Session {
  ID: string;
  Name: string;
  Node: string;
  Behavior: string;
  TTL: string;
  /** Nanoseconds. */
  LockDelay: number;
  NodeChecks: string[] | null;
  ServiceChecks: { ID: string }[] | null;
  CreateIndex: number;
}

/** Polled, because a blocking query would return at each write to any key. */
const locksPollSeconds = 3;

/** Lists the sessions of a node or of the datacenter. Sessions that hold locks come first. */
export function Sessions({ dc, node, search = '' }: { dc: string; node?: CatalogNode; search?: string }) {
  const t = useText();
  const live = useLive<Session[]>(node ? path`/v1/session/node/${node.Node}` : '/v1/session/list', { dc });
  const locks = useLive<{ Key: string; Session: string }[]>('/v1/praetor/keys', { dc, locked: true }, locksPollSeconds);
  const held = groupBy(locks.data ?? [], (lock) => lock.Session);
  const shown = (live.data ?? [])
    .map((session) => ({ ...session, keys: held.get(session.ID)?.map(({ Key }) => Key) ?? [] }))
    .filter(({ ID, Name, Node, keys }) => matches(search, [ID, Name, Node, ...keys]))
    .sort((a, b) => b.keys.length - a.keys.length);
  const [chosen, setChosen] = useState<Session & { keys: string[] }>();

  async function invalidate({ ID, Name }: Session) {
    await request('PUT', path`/v1/session/destroy/${ID}`, { query: { dc } });
    toast(t.invalidated(Name || ID));
  }

  return (
    <div className="card">
      {(locks.error !== undefined || locks.data?.length === rowsMax) && (
        <p className="notice warning">{t.incomplete}</p>
      )}
      <Loaded live={live}>
        {() => (
          <Items items={shown} getKey={({ ID }) => ID} first={30} empty={search ? t.noMatch : t.noSessions}>
            {(session) => (
              <div className="row">
                <SessionSummary dc={dc} session={session} />
                <button type="button" className="button danger" onClick={() => setChosen(session)}>
                  {t.invalidate}
                </button>
              </div>
            )}
          </Items>
        )}
      </Loaded>
      {chosen && (
        <Confirm
          title={t.invalidateTitle(chosen.Name || chosen.ID)}
          action={t.invalidate}
          isDestructive
          onConfirm={() => invalidate(chosen)}
          onClose={() => setChosen(undefined)}
        >
          <p>{chosen.Behavior === 'delete' ? t.deletesKeys : t.releasesKeys}</p>
          <KeySample entries={chosen.keys.map((key) => ({ key }))} />
          {chosen.LockDelay > 0 && <p>{t.delaysLocks(chosen.LockDelay / 1e9)}</p>}
          <pre>{chosen.ID}</pre>
        </Confirm>
      )}
    </div>
  );
}

function SessionSummary({ dc, session }: { dc: string; session: Session & { keys: string[] } }) {
  const t = useText();
  const checks = [...(session.NodeChecks ?? []), ...(session.ServiceChecks ?? []).map(({ ID }) => ID)];
  const facts = {
    TTL: session.TTL,
    [t.lockDelay]: `${session.LockDelay / 1e9}s`,
    [t.behavior]: session.Behavior,
    [t.checks]: checks.join(', '),
    [t.index]: session.CreateIndex,
  };
  return (
    <div className="grow stack tight">
      <div className="row">
        <h2>{session.Name || t.unnamed}</h2>
        <Link to={paths.node(dc, session.Node)}>{session.Node}</Link>
        <code className="muted">{session.ID}</code>
      </div>
      {session.keys.map((key) => (
        <div key={key} className="row">
          <Lock />
          <Link className="name grow" to={paths.key(dc, key)}>
            {key}
          </Link>
        </div>
      ))}
      <p className="muted small">
        {Object.entries(facts)
          .filter(([, value]) => value)
          .map(([name, value]) => `${name}: ${value}`)
          .join(' · ')}
      </p>
    </div>
  );
}
