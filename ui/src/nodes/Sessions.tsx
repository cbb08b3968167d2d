import { useState } from 'react';
import { request } from '../api/client';
import { path } from '../api/url';
import type { CatalogNode } from '../catalog/types';
import { Confirm } from '../design/Confirm';
import { Items } from '../design/Items';
import { toast } from '../design/Toasts';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { useText } from './messages';

interface Session {
  ID: string;
  Name: string;
  Behavior: string;
  TTL: string;
  /** Nanoseconds. */
  LockDelay: number;
  NodeChecks: string[] | null;
  ServiceChecks: { ID: string }[] | null;
  CreateIndex: number;
}

export function Sessions({ dc, node }: { dc: string; node: CatalogNode }) {
  const t = useText();
  const live = useLive<Session[]>(path`/v1/session/node/${node.Node}`, { dc });
  const [chosen, setChosen] = useState<Session>();

  async function invalidate({ ID, Name }: Session) {
    await request('PUT', path`/v1/session/destroy/${ID}`, { query: { dc } });
    toast(t.invalidated(Name || ID));
  }

  return (
    <div className="card">
      <Loaded live={live}>
        {(sessions) => (
          <Items items={sessions} keyOf={({ ID }) => ID} first={30} empty={t.noSessions}>
            {(session) => (
              <div className="row">
                <SessionSummary session={session} />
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
          <pre>{chosen.ID}</pre>
        </Confirm>
      )}
    </div>
  );
}

function SessionSummary({ session }: { session: Session }) {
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
    <div className="grow">
      <div className="row">
        <h2>{session.Name || t.unnamed}</h2>
        <code className="muted">{session.ID}</code>
      </div>
      <p className="muted small">
        {Object.entries(facts)
          .filter(([, value]) => value)
          .map(([name, value]) => `${name}: ${value}`)
          .join(' · ')}
      </p>
    </div>
  );
}
