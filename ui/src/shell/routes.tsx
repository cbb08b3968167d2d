import { lazy, type ReactNode } from 'react';
import { settings } from '../api/settings';
import { DatacentersPage } from '../datacenters/DatacentersPage';
import { EncryptionPage } from '../encryption/EncryptionPage';
import { EventsPage } from '../events/EventsPage';
import { TimelinePage } from '../journal/TimelinePage';
import { LocksPage } from '../locks/LocksPage';
import { MeshPages } from '../mesh/MeshPages';
import { NodePage } from '../nodes/NodePage';
import { NodesPage } from '../nodes/NodesPage';
import { OverviewPage } from '../overview/OverviewPage';
import { QueriesPage } from '../queries/QueriesPage';
import { match } from '../routing/match';
import { ServersPage } from '../servers/ServersPage';
import { InstancePage } from '../services/InstancePage';
import { ServicePage } from '../services/ServicePage';
import { ServicesPage } from '../services/ServicesPage';
import { NoPage } from './NoPage';

const AclPages = lazy(() => import('../acl/AclPages'));
const KvPage = lazy(() => import('../kv/KvPage'));
const LoadPage = lazy(() => import('../load/LoadPage'));

/** The path parameters. A route reads only the parameters in its own pattern. */
type Values = Record<'dc' | 'name' | 'node' | 'id' | 'rest', string>;

/** The first pattern that matches gives the page. */
const routes: Record<string, (values: Values) => ReactNode> = {
  // The catalog. The `key` prop keeps one object's dialogs from staying open on the next object's page.
  ':dc/services': ({ dc }) => <ServicesPage dc={dc} />,
  ':dc/services/:name/instances/:node/:id/*': ({ dc, name, node, id }) => (
    <InstancePage key={`${node}/${id}`} dc={dc} name={name} node={node} id={id} />
  ),
  ':dc/services/:name/*': ({ dc, name }) => <ServicePage key={name} dc={dc} name={name} />,
  ':dc/nodes': ({ dc }) => <NodesPage dc={dc} />,
  ':dc/nodes/:name/*': ({ dc, name, rest }) => <NodePage key={name} dc={dc} name={name} segment={rest} />,

  // The cluster
  ':dc/overview/*': ({ dc }) => <OverviewPage dc={dc} />,
  ':dc/timeline': ({ dc }) => <TimelinePage dc={dc} />,
  ':dc/load/*': ({ dc, rest }) => <LoadPage dc={dc} segment={rest} />,
  ':dc/servers/*': ({ dc }) => <ServersPage dc={dc} />,
  ':dc/encryption': () => <EncryptionPage />,
  ':dc/datacenters/*': ({ dc }) => <DatacentersPage dc={dc} />,

  // The key/value store
  ':dc/kv/*': ({ dc, rest }) => <KvPage dc={dc} rest={rest} />,

  // Coordination
  ':dc/locks': ({ dc }) => <LocksPage dc={dc} />,
  ':dc/queries': ({ dc }) => <QueriesPage dc={dc} />,
  ':dc/events': () => <EventsPage />,

  // The service mesh, including the paths that Consul's web UI uses
  ':dc/mesh/*': ({ dc, rest }) => <MeshPages dc={dc} segment={rest} />,
  ':dc/intentions/*': ({ dc }) => <MeshPages dc={dc} segment="intentions" />,
  ':dc/peers/*': ({ dc }) => <MeshPages dc={dc} segment="peers" />,

  // ACLs
  ':dc/acls/*': ({ dc }) => (settings.AclsEnabled ? <AclPages dc={dc} /> : <NoPage dc={dc} />),

  // Everything else
  ':dc/:name/*': ({ dc }) => <NoPage dc={dc} />,
};

export function pageAt(path: string, search: string): ReactNode {
  for (const [pattern, page] of Object.entries(routes)) {
    const values = match(pattern, path);
    if (values) return page(withParameters(values as Values, new URLSearchParams(search)));
  }
  return null;
}

/** If the agent would reject or redirect a name in a path, the path has `-` and a query parameter has the name. */
function withParameters(values: Values, parameters: URLSearchParams): Values {
  const real = (key: keyof Values) => (values[key] === '-' && parameters.get(key)) || values[key];
  return { ...values, name: real('name'), node: real('node'), id: real('id') };
}
