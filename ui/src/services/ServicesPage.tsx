import { useMemo } from 'react';
import { path } from '../api/url';
import { serversService } from '../catalog/instances';
import { LoadedCatalog } from '../catalog/LoadedCatalog';
import { distinct } from '../catalog/search';
import { rowsMax, type ServiceRow, type StateCounts, toCounts, useSummary } from '../catalog/summary';
import { Filter, NoMatch, SearchField } from '../design/Filters';
import { Page } from '../design/Page';
import { type Column, Table } from '../design/Table';
import { Tags } from '../design/Tags';
import { compareStates, stateOfService, sumCounts } from '../health/health';
import { Reason } from '../health/Reason';
import { StateBar } from '../health/StateBar';
import { OnlyWorst, StateFilter, useStateColumn } from '../health/stateControls';
import { compareNames, formatNumber } from '../i18n/format';
import { UnlessHidden } from '../live/UnlessHidden';
import { sum } from '../mesh/traffic';
import { FailingCallsBadge, FailingCallsLink } from '../overview/FailingCallsText';
import { combine, type FailingCalls } from '../overview/failingCalls';
import { useFailingCalls } from '../overview/useFindings';
import { Register } from '../registration/Register';
import { Link } from '../routing/Link';
import { useSearchParam } from '../routing/location';
import { paths } from '../routing/paths';
import { HowToRegister } from './HowToRegister';
import { useText } from './messages';

type Row = ReturnType<typeof buildRow>;
type Failing = Map<string, FailingCalls>;

export function ServicesPage({ dc }: { dc: string }) {
  const t = useText();
  const [search] = useSearchParam('filter');
  const live = useSummary(dc, { services: rowsMax }, search);
  const count = live.data ? sumCounts(toCounts(live.data.ServiceCounts)) : 0;
  const failing = useFailingCalls(dc, live.data ?? undefined);
  return (
    <Page
      title={t.services}
      summary={live.data && t.servicesIn(count, dc)}
      actions={<Register dc={dc} />}
      question={{ http: path`/v1/catalog/services?dc=${dc}` }}
    >
      <LoadedCatalog live={live}>
        {({ Services }) => (
          <>
            {count > 0 && <ServiceList dc={dc} services={Services} failing={failing} />}
            {!live.isFiltered && count === Services.length && Services.every(({ Name }) => Name === serversService) && (
              <UnlessHidden>
                <HowToRegister title={t.noServices} name="web" />
              </UnlessHidden>
            )}
          </>
        )}
      </LoadedCatalog>
    </Page>
  );
}

function ServiceList({ dc, services, failing }: { dc: string; services: ServiceRow[]; failing: Failing }) {
  const t = useText();
  const [search, setSearch] = useSearchParam('filter');
  const [state, setState] = useSearchParam('status');
  const [tag, setTag] = useSearchParam('tag');
  const [source, setSource] = useSearchParam('source');
  const [kind, setKind] = useSearchParam('kind');
  const [group, setGroup] = useSearchParam('group');
  const columns = useColumns(
    dc,
    group,
    services.some(({ SidecarOf }) => SidecarOf),
  );
  const rows = useMemo(() => buildRows(services, group, failing), [services, group, failing]);
  const all = (field: 'Tags' | 'Sources' | 'Kinds') => distinct(rows.flatMap((row) => row[field]));
  const metaKeys = distinct(rows.flatMap(({ Meta }) => Meta.flatMap((pair) => pair.split('=', 1))));
  const shown = rows.filter(
    (row) =>
      (!state || row.state === state) &&
      (!tag || row.Tags.includes(tag)) &&
      (!source || row.Sources.includes(source)) &&
      (!kind || (row.Kinds.length > 0 ? row.Kinds.includes(kind) : kind === 'service')),
  );
  return (
    <>
      <div className="row">
        <SearchField label={t.searchServices} value={search} onChange={setSearch} />
        <StateFilter value={state} onChange={setState} isOfServices />
        <Filter label={t.tag} value={tag} onChange={setTag} choices={all('Tags')} />
        <Filter label={t.source} value={source} onChange={setSource} choices={all('Sources')} />
        <Filter label={t.kind} value={kind} onChange={setKind} choices={['service', ...all('Kinds')]} />
        <Filter label={t.groupBy} unset={t.groupBy} value={group} onChange={setGroup} choices={metaKeys} />
      </div>
      <OnlyWorst count={services.length} />
      <div className="card">
        {shown.length === 0 ? (
          <NoMatch />
        ) : (
          <Table
            label={t.services}
            rows={shown}
            columns={columns}
            getKey={({ Name }) => Name}
            sortedBy={group ? 'group' : 'state'}
          />
        )}
      </div>
    </>
  );
}

function buildRows(services: ServiceRow[], groupKey: string, failing: Failing) {
  const sidecars = new Map<string, ServiceRow[]>();
  for (const row of services)
    if (row.SidecarOf) sidecars.set(row.SidecarOf, [...(sidecars.get(row.SidecarOf) ?? []), row]);
  return services
    .filter(({ SidecarOf }) => !SidecarOf)
    .map((service) => buildRow(service, sidecars.get(service.Name) ?? [], groupKey, failing.get(service.Name)));
}

/** Sidecars have no rows, so their failures count for their service. */
function buildRow(service: ServiceRow, proxies: ServiceRow[], groupKey: string, calls?: FailingCalls) {
  const counts = toCounts(service.Instances);
  const group = service.Meta.find((pair) => pair.startsWith(`${groupKey}=`))?.slice(groupKey.length + 1) ?? '';
  const count = (state: keyof StateCounts) => sum(proxies.map(({ Instances }) => Instances[state]));
  const sidecars = {
    critical: count('Critical'),
    warning: count('Warning'),
    maintenance: count('Maintenance'),
    passing: count('Passing'),
  };
  const [own, ofSidecars] = [stateOfService(counts), stateOfService(sidecars)];
  // Maintenance makes a sidecar's alias check fail, but that is not an outage.
  const isWorse = sidecars.critical + sidecars.warning > counts.maintenance && compareStates(ofSidecars, own) < 0;
  const Cause = isWorse ? proxies[0]?.Cause : service.Cause;
  // The row counts all sidecars itself and names their failing check, so the finding about them adds nothing.
  const other = calls?.finding.Kind === 'sidecars-down' ? undefined : calls;
  return { ...service, counts, sidecars, group, Cause, ...combine(isWorse ? ofSidecars : own, other) };
}

function useColumns(dc: string, groupKey: string, hasSidecars: boolean): Column<Row>[] {
  const t = useText();
  const state = useStateColumn({ isOfServices: true });
  const group: Column<Row> = {
    id: 'group',
    title: groupKey,
    width: 140,
    compare: (a, b) => Number(!a.group) - Number(!b.group) || compareNames(a.group, b.group),
    cell: (row) => row.group,
  };
  const proxies: Column<Row> = {
    id: 'sidecars',
    title: t.sidecars,
    width: 100,
    only: 'wide',
    cell: ({ sidecars }) =>
      sumCounts(sidecars) > 0 && `${formatNumber(sidecars.passing)}/${formatNumber(sumCounts(sidecars))}`,
  };
  return [
    {
      id: 'name',
      title: t.service,
      compare: (a, b) => compareNames(a.Name, b.Name),
      cell: ({ Name }) => (
        <Link className="name" title={Name} to={paths.service(dc, Name)}>
          {Name}
        </Link>
      ),
    },
    ...(groupKey ? [group] : []),
    { ...state, cell: (row) => (row.calls ? <FailingCallsBadge calls={row.calls} /> : state.cell(row)) },
    {
      id: 'instances',
      title: t.instances,
      width: 220,
      compare: (a, b) => sumCounts(a.counts) - sumCounts(b.counts),
      cell: ({ counts }) => (
        <>
          <StateBar counts={counts} />
          {formatNumber(counts.passing)}/{formatNumber(sumCounts(counts))} <span className="muted">{t.passing}</span>
        </>
      ),
    },
    ...(hasSidecars ? [proxies] : []),
    {
      id: 'details',
      title: t.details,
      only: 'desktop',
      width: '36%',
      cell: ({ calls, Cause, Kinds, Sources, Tags: tags }) => {
        if (calls) return <FailingCallsLink dc={dc} calls={calls} />;
        if (Cause) return <Reason check={Cause} />;
        return <Tags tags={[...Kinds, ...tags, ...Sources]} />;
      },
    },
  ];
}
