import './overview.css';
import { path } from '../api/url';
import { LoadedCatalog } from '../catalog/LoadedCatalog';
import { useSummary } from '../catalog/summary';
import { Page } from '../design/Page';
import { Events } from '../journal/Events';
import { RaftPeers } from '../servers/RaftPeers';
import { Damage } from './Damage';
import { useText } from './messages';
import { ServiceTiles } from './ServiceTiles';
import { Totals } from './Totals';

export function OverviewPage({ dc }: { dc: string }) {
  const t = useText();
  return (
    <Page
      title={t.title}
      badges={<span className="muted">{t.datacenter(dc)}</span>}
      question={{ http: path`/v1/health/state/any?dc=${dc}` }}
    >
      <LoadedCatalog live={useSummary(dc, { services: 100, nodes: 100 })}>
        {(summary) => (
          <>
            <Damage dc={dc} summary={summary} />
            <Totals dc={dc} summary={summary} />
            <ServiceTiles dc={dc} summary={summary} />
            <RaftPeers dc={dc} />
            <Events dc={dc} of={{}} title={t.changes} limit={5} />
          </>
        )}
      </LoadedCatalog>
    </Page>
  );
}
