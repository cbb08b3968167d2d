import { SearchX } from 'lucide-react';
import { path, withQuery } from '../api/url';
import { dnsName, dnsQuery } from '../catalog/dns';
import { hasLiveAgent, listInstances, listNodeChecks } from '../catalog/instances';
import { useNode } from '../catalog/queries';
import { rowsMax, type Summary, searchLengthMax, summaryPath } from '../catalog/summary';
import type { NodeDump } from '../catalog/types';
import { NodeRoundTrips } from '../coordinates/NodeRoundTrips';
import { Card } from '../design/Card';
import { Empty } from '../design/Empty';
import { Page } from '../design/Page';
import { Properties } from '../design/Properties';
import { Checks } from '../health/Checks';
import { computeState, stateOfCheck } from '../health/health';
import { StateBadge } from '../health/StateBadge';
import { Events } from '../journal/Events';
import { Loaded } from '../live/Loaded';
import { UnlessHidden } from '../live/UnlessHidden';
import { useLive } from '../live/useLive';
import { Sessions } from '../locks/Sessions';
import { Maintenance } from '../registration/Maintenance';
import { RemoveNode } from '../registration/RemoveNode';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { HowToRegister } from '../services/HowToRegister';
import { InstanceList } from '../services/InstanceList';
import { useText } from './messages';
import { determineRole, getVersion } from './role';

interface TabProps {
  dc: string;
  node: NodeDump;
}

const versionPollSeconds = 60;

const tabs = [
  { segment: 'health-checks', text: 'checks', api: '/v1/health/node/', Content: NodeChecks },
  { segment: 'service-instances', text: 'instances', api: '/v1/catalog/node-services/', Content: NodeInstances },
  { segment: 'lock-sessions', text: 'sessions', api: '/v1/session/node/', Content: Sessions },
  { segment: 'round-trip-time', text: 'roundTrips', api: '/v1/coordinate/node/', Content: NodeRoundTrips },
  { segment: 'metadata', text: 'metadata', api: '/v1/catalog/node/', Content: Metadata },
  { segment: 'history', text: 'history', api: '/v1/praetor/journal?node=', Content: NodeHistory },
] as const;

export function NodePage({ dc, name, segment }: { dc: string; name: string; segment: string }) {
  const t = useText();
  const live = useNode(dc, name);
  const node = live.data;
  const version = useVersion(dc, name);
  const open = tabs.find((tab) => tab.segment === segment) ?? tabs[0];
  return (
    <Page
      title={name}
      crumbs={[{ label: t.nodes, to: paths.section(dc, 'nodes') }]}
      badges={node && <Badges node={node} />}
      summary={
        node && [t[determineRole(node)], node.Address, version && `${t.version} ${version}`].filter(Boolean).join(' · ')
      }
      actions={node && <Actions dc={dc} node={node} />}
      question={{ http: withQuery(open.api + path`${name}`, { dc }), dns: dnsQuery(dc, 'node', name) }}
    >
      <Loaded
        live={live}
        missing={
          <>
            <Empty icon={SearchX} title={t.noNode(name, dc)}>
              {t.howToJoin}
            </Empty>
            <Events dc={dc} of={{ node: name }} />
          </>
        }
      >
        {(found) => (
          <>
            <nav className="tabs" aria-label={t.node}>
              {tabs.map((tab) => (
                <Link
                  key={tab.segment}
                  to={paths.node(dc, name, tab.segment)}
                  aria-current={tab === open ? 'page' : undefined}
                >
                  {t[tab.text]}
                </Link>
              ))}
            </nav>
            <open.Content dc={dc} node={found} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

/** Only the summary has the version from gossip. Its search also finds the nodes with similar names. */
function useVersion(dc: string, name: string) {
  const query = { dc, nodes: rowsMax, search: name.slice(0, searchLengthMax) };
  const rows = useLive<Summary>(summaryPath, query, versionPollSeconds).data?.Nodes;
  const row = rows?.find(({ Name }) => Name === name);
  return row && getVersion(row);
}

/** A running agent would register its node again at once, so only nodes without a live agent can be removed. */
function Actions({ dc, node }: TabProps) {
  const props = { subject: { dc, node, checks: listNodeChecks(node) }, instances: node.Services?.length ?? 0 };
  return (
    <>
      <Maintenance {...props} />
      {!hasLiveAgent(props.subject.checks) && <RemoveNode {...props} />}
    </>
  );
}

/** A node's state depends only on its node checks, so failing service checks get a separate badge. */
function Badges({ node }: { node: NodeDump }) {
  const t = useText();
  const failing = (node.Checks ?? []).filter(
    (check) => check.ServiceID && ['critical', 'warning'].includes(stateOfCheck(check)),
  );
  return (
    <>
      <StateBadge state={computeState(listNodeChecks(node))} />
      {failing.length > 0 && <StateBadge state={computeState(failing)} label={t.failingChecks(failing.length)} />}
    </>
  );
}

function NodeChecks({ dc, node }: TabProps) {
  return <Checks dc={dc} checks={node.Checks ?? []} />;
}

function NodeInstances({ dc, node }: TabProps) {
  const t = useText();
  if (!node.Services?.length)
    return (
      <UnlessHidden>
        <HowToRegister title={t.noInstances} name="web" />
      </UnlessHidden>
    );
  return <InstanceList dc={dc} instances={listInstances(node)} beside="service" />;
}

function NodeHistory({ dc, node }: TabProps) {
  return <Events dc={dc} of={{ node: node.Node }} />;
}

function Metadata({ dc, node }: TabProps) {
  const t = useText();
  const identity = {
    ID: node.ID,
    DNS: dnsName(dc, 'node', node.Node.split('.')),
    [t.address]: node.Address,
    ...node.TaggedAddresses,
  };
  return (
    <div className="columns">
      <Card title={t.metadata}>
        <Properties properties={node.Meta} empty={t.noMetadata} />
      </Card>
      <Card title={t.identity}>
        <Properties properties={identity} />
      </Card>
    </div>
  );
}
