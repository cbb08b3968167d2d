import { useMemo } from 'react';
import { formatInstanceAddress, instanceKey } from '../catalog/instances';
import { distinct, formatMetaPairs, matches } from '../catalog/search';
import type { Check, Instance } from '../catalog/types';
import { Filter, NoMatch, SearchField } from '../design/Filters';
import { type Column, Table } from '../design/Table';
import { Tags } from '../design/Tags';
import { computeState, decidingCheck } from '../health/health';
import { Reason } from '../health/Reason';
import { StateFilter, useStateColumn } from '../health/stateControls';
import { compareNames } from '../i18n/format';
import { Link } from '../routing/Link';
import { useSearchParam } from '../routing/location';
import { paths } from '../routing/paths';
import { useText } from './messages';

/** What is named beside each instance: its node on the page of a service, its service on the page of a node. */
type Beside = 'node' | 'service';

type Row = ReturnType<typeof buildRow>;

export function InstanceList({ dc, instances, beside }: { dc: string; instances: Instance[]; beside: Beside }) {
  const t = useText();
  const columns = useColumns(dc, beside);
  const [search, setSearch] = useSearchParam('filter');
  const [state, setState] = useSearchParam('status');
  const [tag, setTag] = useSearchParam('tag');
  const rows = useMemo(() => instances.map(buildRow).sort((a, b) => compareNames(a.id, b.id)), [instances]);
  const shown = rows.filter(
    (row) =>
      matches(search, [row.id, row[beside], row.address, ...row.tags, ...row.meta]) &&
      (!state || row.state === state) &&
      (!tag || row.tags.includes(tag)),
  );
  return (
    <>
      <div className="row">
        <SearchField label={t.searchInstances} value={search} onChange={setSearch} />
        <StateFilter value={state} onChange={setState} />
        <Filter label={t.tag} value={tag} onChange={setTag} choices={distinct(rows.flatMap((row) => row.tags))} />
      </div>
      <div className="card">
        {shown.length === 0 ? (
          <NoMatch />
        ) : (
          <Table label={t.instances} rows={shown} columns={columns} getKey={({ key }) => key} sortedBy="state" />
        )}
      </div>
    </>
  );
}

/** The instances without a search and filters. */
export function InstanceTable({ dc, label, instances }: { dc: string; label: string; instances: Instance[] }) {
  // The suffix "-sidecar-proxy" makes these IDs long.
  const columns = useColumns(dc, 'node', { id: '22vw', checks: '20%' });
  return (
    <Table label={label} rows={instances.map(buildRow)} columns={columns} getKey={({ key }) => key} sortedBy="state" />
  );
}

function buildRow(instance: Instance) {
  const { Node, Service, Checks } = instance;
  return {
    key: instanceKey(instance),
    id: Service.ID,
    service: Service.Service,
    node: Node.Node,
    address: formatInstanceAddress(instance),
    tags: Service.Tags ?? [],
    meta: formatMetaPairs(Service.Meta),
    checks: Checks,
    state: computeState(Checks),
  };
}

function useColumns(dc: string, beside: Beside, widths = { id: '15vw', checks: '28%' }): Column<Row>[] {
  const t = useText();
  return [
    {
      id: 'id',
      title: t.instance,
      width: `clamp(130px, ${widths.id}, 340px)`,
      compare: (a, b) => compareNames(a.id, b.id),
      cell: ({ id, service, node }) => (
        <Link className="name" title={id} to={paths.instance(dc, service, node, id)}>
          {id}
        </Link>
      ),
    },
    useStateColumn(),
    {
      id: beside,
      title: t[beside],
      compare: (a, b) => compareNames(a[beside], b[beside]),
      cell: (row) => (
        <Link title={row[beside]} to={paths[beside](dc, row[beside])}>
          {row[beside]}
        </Link>
      ),
    },
    {
      id: 'address',
      title: t.address,
      only: 'wide',
      width: 160,
      cell: ({ address }) => <code title={address}>{address}</code>,
    },
    { id: 'tags', title: t.tags, only: 'desktop', cell: ({ tags }) => <Tags tags={tags} shownMax={2} /> },
    {
      id: 'checks',
      title: t.checks,
      only: 'desktop',
      width: widths.checks,
      cell: ({ checks }) => <Verdict checks={checks} />,
    },
  ];
}

function Verdict({ checks }: { checks: Check[] }) {
  const t = useText();
  const check = decidingCheck(checks);
  return check ? (
    <Reason check={check} className="small" />
  ) : (
    <span className="muted small">{t.allPass(checks.length)}</span>
  );
}
