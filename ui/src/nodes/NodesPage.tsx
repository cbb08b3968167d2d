import { Server } from 'lucide-react';
import { useMemo } from 'react';
import { path } from '../api/url';
import { LoadedCatalog } from '../catalog/LoadedCatalog';
import { distinct, formatMetaPairs } from '../catalog/search';
import { type NodeRow, rowsMax, toCounts, useSummary } from '../catalog/summary';
import { Empty } from '../design/Empty';
import { Filter, NoMatch, SearchField } from '../design/Filters';
import { Page } from '../design/Page';
import { type Column, Table } from '../design/Table';
import { Tags } from '../design/Tags';
import { computeState, sumCounts } from '../health/health';
import { StateBar } from '../health/StateBar';
import { OnlyWorst, StateFilter, useStateColumn } from '../health/stateControls';
import { compareNames, formatAddress } from '../i18n/format';
import { useLeader } from '../live/Connection';
import { useText as useLiveText } from '../live/messages';
import { formatPermissions, UnlessHidden, useHidden } from '../live/UnlessHidden';
import { Link } from '../routing/Link';
import { useSearchParam } from '../routing/location';
import { paths } from '../routing/paths';
import { LeaderBadge } from '../servers/ServerTable';
import { ExternalChecksButton } from './ExternalChecksButton';
import { useText } from './messages';
import { getVersion, roleFrom, roles } from './role';

type Row = ReturnType<typeof buildRow>;

export function NodesPage({ dc }: { dc: string }) {
  const t = useText();
  const [search] = useSearchParam('filter');
  const catalog = useSummary(dc, { nodes: rowsMax }, search);
  const count = catalog.data ? sumCounts(toCounts(catalog.data.NodeCounts)) : 0;
  return (
    <Page
      title={t.nodes}
      summary={catalog.data && t.nodesIn(count, dc)}
      actions={<ExternalChecksButton dc={dc} />}
      question={{ http: path`/v1/catalog/nodes?dc=${dc}` }}
    >
      <LoadedCatalog live={catalog}>
        {({ Nodes }) =>
          count > 0 ? (
            <NodeList dc={dc} nodes={Nodes} />
          ) : (
            <UnlessHidden>
              <Empty icon={Server} title={t.noNodes}>
                {t.howToJoin}
              </Empty>
            </UnlessHidden>
          )
        }
      </LoadedCatalog>
    </Page>
  );
}

function NodeList({ dc, nodes }: { dc: string; nodes: NodeRow[] }) {
  const t = useText();
  const { needs } = useLiveText();
  const hidden = useHidden();
  const columns = useColumns(dc, hidden);
  const [search, setSearch] = useSearchParam('filter');
  const [state, setState] = useSearchParam('status');
  const [role, setRole] = useSearchParam('role');
  const [version, setVersion] = useSearchParam('version');
  const rows = useMemo(() => nodes.map(buildRow).sort((a, b) => compareNames(a.name, b.name)), [nodes]);
  const shown = rows.filter(
    (row) => (!state || row.state === state) && (!role || row.role === role) && (!version || row.version === version),
  );
  return (
    <>
      {hidden.isUnreported && <p className="notice">{needs(formatPermissions(hidden.resources))}</p>}
      <div className="row">
        <SearchField label={t.search} value={search} onChange={setSearch} />
        <StateFilter value={state} onChange={setState} />
        <Filter
          label={t.role}
          value={role}
          onChange={setRole}
          choices={roles}
          names={new Map(roles.map((each) => [each, t[each]]))}
        />
        <Filter
          label={t.version}
          value={version}
          onChange={setVersion}
          choices={distinct(rows.map((row) => row.version))}
        />
      </div>
      <OnlyWorst count={rows.length} />
      <div className="card">
        {shown.length === 0 ? (
          <NoMatch />
        ) : (
          <Table label={t.nodes} rows={shown} columns={columns} getKey={({ name }) => name} sortedBy="state" />
        )}
      </div>
    </>
  );
}

function buildRow(node: NodeRow) {
  return {
    node,
    name: node.Name,
    state: computeState(node.Cause ? [node.Cause] : []),
    role: roleFrom(node.ServerPort > 0, node.HasAgent),
    version: getVersion(node),
    meta: formatMetaPairs(node.Meta),
    counts: toCounts(node.Instances),
  };
}

function useColumns(dc: string, hidden: ReturnType<typeof useHidden>): Column<Row>[] {
  const t = useText();
  const leader = useLeader(dc).data;
  return [
    {
      id: 'name',
      title: t.node,
      compare: (a, b) => compareNames(a.name, b.name),
      cell: ({ name }) => (
        <Link className="name" title={name} to={paths.node(dc, name)}>
          {name}
        </Link>
      ),
    },
    useStateColumn(),
    {
      id: 'role',
      title: t.role,
      width: 104,
      compare: (a, b) => roles.indexOf(a.role) - roles.indexOf(b.role),
      cell: ({ node, role }) => (formatAddress(node.Address, node.ServerPort) === leader ? <LeaderBadge /> : t[role]),
    },
    {
      id: 'address',
      title: t.address,
      only: 'wide',
      width: 146,
      cell: ({ node }) => <code title={node.Address}>{node.Address}</code>,
    },
    {
      id: 'instances',
      title: t.instances,
      only: 'desktop',
      width: 146,
      compare: (a, b) => sumCounts(a.counts) - sumCounts(b.counts),
      cell: ({ counts }) =>
        sumCounts(counts) > 0 || hidden.isComplete ? (
          <>
            <StateBar counts={counts} />
            {counts.passing}/{sumCounts(counts)}
          </>
        ) : (
          !hidden.isPending && <span className="muted">{t.noneVisible}</span>
        ),
    },
    {
      id: 'version',
      title: t.version,
      only: 'desktop',
      width: 160,
      compare: (a, b) => compareNames(a.version, b.version),
      cell: ({ version }) => <span className="muted">{version}</span>,
    },
    { id: 'meta', title: t.metadata, only: 'desktop', cell: ({ meta }) => <Tags tags={meta} shownMax={2} /> },
  ];
}
