import { settings } from '../api/settings';
import { median, type Position, roundTrip } from '../coordinates/roundTrip';
import { Copyable } from '../design/Copyable';
import { Page } from '../design/Page';
import { type Column, Table } from '../design/Table';
import { Tags } from '../design/Tags';
import { compareNames, formatMilliseconds } from '../i18n/format';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useText } from './messages';
import { Reachability } from './Reachability';
import { useDatacenters } from './useDatacenters';

export function DatacentersPage({ dc }: { dc: string }) {
  const t = useText();
  const columns = useColumns(dc);
  return (
    <Page title={t.title} summary={t.summary} question={{ http: '/v1/catalog/datacenters' }}>
      <div className="card">
        <Loaded live={useDatacenters()}>
          {(names) => <Table label={t.title} rows={names} columns={columns} getKey={(name) => name} sortedBy="name" />}
        </Loaded>
      </div>
      <div className="card padded stack tight">
        <p className="muted">{t.join}</p>
        <Copyable text="praetor join -wan ADDRESS_OF_A_REMOTE_SERVER" />
      </div>
    </Page>
  );
}

function useColumns(dc: string): Column<string>[] {
  const t = useText();
  const pool = useLive<{ Datacenter: string; Coordinates: Position[] | null }[]>(
    '/v1/coordinate/datacenters',
    {},
    10,
  ).data;
  const listServers = (name: string) => pool?.find(({ Datacenter }) => Datacenter === name)?.Coordinates ?? [];

  function timeTo(name: string) {
    const time = median(listServers(dc).flatMap((from) => listServers(name).map((to) => roundTrip(from, to))));
    return name === dc || time === undefined ? '–' : formatMilliseconds(time);
  }

  return [
    {
      id: 'name',
      title: t.datacenter,
      compare: compareNames,
      cell: (name) => (
        <span className="row">
          <Link className="name" to={paths.section(name, 'overview')}>
            {name}
          </Link>
          {name === settings.LocalDatacenter && <span className="badge">{t.local}</span>}
          {name === settings.PrimaryDatacenter && <span className="badge">{t.primary}</span>}
        </span>
      ),
    },
    { id: 'state', title: t.state, width: 134, cell: (name) => <Reachability dc={name} /> },
    {
      id: 'servers',
      title: t.servers,
      only: 'desktop',
      cell: (name) => <Tags tags={listServers(name).map(({ Node }) => Node)} shownMax={3} />,
    },
    { id: 'time', title: t.roundTrip(dc), only: 'wide', width: 190, cell: timeTo },
  ];
}
