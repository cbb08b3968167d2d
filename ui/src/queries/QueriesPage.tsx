import { useState } from 'react';
import { settings } from '../api/settings';
import { path } from '../api/url';
import { formatInstanceAddress } from '../catalog/instances';
import type { Instance } from '../catalog/types';
import { Dialog } from '../design/Dialog';
import { Items } from '../design/Items';
import { Page } from '../design/Page';
import { Properties } from '../design/Properties';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { useText } from './messages';

interface PreparedQuery {
  ID: string;
  Name: string;
  Service: { Service: string };
  Template: { Type: string };
}

export function QueriesPage({ dc }: { dc: string }) {
  const t = useText();
  const [running, setRunning] = useState<PreparedQuery>();
  return (
    <Page title={t.title} question={{ http: path`/v1/query?dc=${dc}` }}>
      <div className="card">
        <Loaded live={useLive<PreparedQuery[]>('/v1/query', { dc })}>
          {(queries) => (
            <Items items={queries} getKey={({ ID }) => ID} first={30} empty={t.none}>
              {(query) => (
                <div className="stack tight">
                  <div className="row">
                    <h2>{query.Name || query.ID}</h2>
                    <span className="muted grow">{t.finds(query.Service.Service)}</span>
                    {query.Template.Type ? (
                      <span className="badge">{t.template}</span>
                    ) : (
                      <button type="button" className="button small" onClick={() => setRunning(query)}>
                        {t.run}
                      </button>
                    )}
                  </div>
                  <details>
                    <summary className="muted">{t.definition}</summary>
                    <pre>{JSON.stringify({ ...query, Token: undefined }, null, 2)}</pre>
                  </details>
                </div>
              )}
            </Items>
          )}
        </Loaded>
      </div>
      {running && <Result dc={dc} query={running} onClose={() => setRunning(undefined)} />}
    </Page>
  );
}

function Result({ dc, query, onClose }: { dc: string; query: PreparedQuery; onClose: () => void }) {
  const t = useText();
  const live = useLive<{ Datacenter: string; Nodes: Instance[] | null }>(
    path`/v1/query/${query.ID}/execute`,
    { dc },
    5,
  );
  return (
    <Dialog isLight title={`${query.Name || query.ID}.query.${dc}.${settings.DnsDomain}`} onClose={onClose}>
      <Loaded live={live}>
        {({ Datacenter, Nodes }) => (
          <Properties
            properties={{
              [t.servedBy]: Datacenter,
              [t.instances]: Nodes?.map(formatInstanceAddress).sort().join(', '),
            }}
          />
        )}
      </Loaded>
    </Dialog>
  );
}
