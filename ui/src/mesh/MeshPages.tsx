import './mesh.css';
import { lazy, Suspense } from 'react';
import { Page } from '../design/Page';
import { Loading } from '../live/Loaded';
import { Link } from '../routing/Link';
import { ExplainPage } from './explain/ExplainPage';
import { IntentionsPage } from './intentions/IntentionsPage';
import { meshPath } from './meshPath';
import { useText } from './messages';
import { PeersPage } from './peers/PeersPage';
import { CertificatesPage } from './proxies/CertificatesPage';
import { ProxiesPage } from './proxies/ProxiesPage';
import { RoutingPage } from './routing/RoutingPage';
import { TopologyPage } from './topology/TopologyPage';

const EntriesPage = lazy(() => import('./entries/EntriesPage'));

const pages = {
  topology: TopologyPage,
  explain: ExplainPage,
  intentions: IntentionsPage,
  routing: RoutingPage,
  entries: EntriesPage,
  certificates: CertificatesPage,
  proxies: ProxiesPage,
  peers: PeersPage,
};
const tabs = Object.keys(pages) as (keyof typeof pages)[];

export function MeshPages({ dc, segment }: { dc: string; segment: string }) {
  const t = useText();
  const shown = tabs.find((tab) => tab === segment) ?? 'topology';
  const Shown = pages[shown];
  return (
    <Page title={t.mesh}>
      <nav className="tabs" aria-label={t.mesh}>
        {tabs.map((tab) => (
          <Link key={tab} to={meshPath(dc, tab)} aria-current={tab === shown ? 'page' : undefined}>
            {t[tab]}
          </Link>
        ))}
      </nav>
      <Suspense fallback={<Loading />}>
        <Shown dc={dc} />
      </Suspense>
    </Page>
  );
}
