import { lazy, Suspense, useMemo } from 'react';
import { path } from '../api/url';
import { dnsName, dnsQuery } from '../catalog/dns';
import { useInstances } from '../catalog/queries';
import { distinct } from '../catalog/search';
import type { Instance } from '../catalog/types';
import { Card } from '../design/Card';
import { Copyable } from '../design/Copyable';
import { Page } from '../design/Page';
import { computeState, countStates, stateOfService, sumCounts } from '../health/health';
import { StateBadge } from '../health/StateBadge';
import { WithHistory } from '../journal/WithHistory';
import { fitsInPath } from '../kv/store/names';
import { Loaded } from '../live/Loaded';
import { UnlessHidden } from '../live/UnlessHidden';
import { DashboardLink } from '../metrics/DashboardLink';
import { hasMetrics, Traffic } from '../metrics/Traffic';
import { FailingCallsBadge, FailingCallsLink } from '../overview/FailingCallsText';
import { combine } from '../overview/failingCalls';
import { useFailingCalls } from '../overview/useFindings';
import { Readers } from '../readers/Readers';
import { paths } from '../routing/paths';
import { HowToRegister } from './HowToRegister';
import { InstanceList } from './InstanceList';
import { useText } from './messages';
import { ServiceHealth } from './ServiceHealth';
import { ServiceMesh, useMeshEndpoints } from './ServiceMesh';
import { TopologyLink } from './TopologyLink';

const ServiceCharts = lazy(() => import('../traffic/ServiceCharts'));

export function ServicePage({ dc, name }: { dc: string; name: string }) {
  const t = useText();
  const live = useInstances(dc, name);
  const { counts, state, nodeCount, tags } = useMemo(() => summarize(live.data ?? []), [live.data]);
  const isInMesh = useMeshEndpoints(dc, name).length > 0;
  const total = sumCounts(counts);
  const { calls } = combine(state, useFailingCalls(dc).get(name));
  return (
    <Page
      title={name}
      crumbs={[{ label: t.services, to: paths.section(dc, 'services') }]}
      badges={total > 0 && (calls ? <FailingCallsBadge calls={calls} /> : <StateBadge state={state} isOfServices />)}
      summary={total > 0 && t.instancesOn(total, nodeCount)}
      actions={
        <>
          {fitsInPath(name) && <TopologyLink dc={dc} service={name} />}
          <DashboardLink dc={dc} service={name} />
        </>
      }
      question={{ http: path`/v1/health/service/${name}?dc=${dc}`, dns: dnsQuery(dc, 'service', name) }}
    >
      <WithHistory dc={dc} of={{ service: name }}>
        <Loaded live={live}>
          {(instances) =>
            total === 0 ? (
              <UnlessHidden>
                <HowToRegister title={t.noInstances(name, dc)} name={name} />
              </UnlessHidden>
            ) : (
              <>
                {calls && (
                  <p className={`notice ${calls.state}`}>
                    <FailingCallsLink dc={dc} calls={calls} />
                  </p>
                )}
                <Suspense>{isInMesh && <ServiceCharts key={name} dc={dc} service={name} />}</Suspense>
                <div className="columns">
                  <ServiceHealth dc={dc} instances={instances} counts={counts} />
                  <DnsNames dc={dc} name={name} tags={tags} />
                </div>
                <InstanceList dc={dc} instances={instances} beside="node" />
              </>
            )
          }
        </Loaded>
        {live.data && fitsInPath(name) && <ServiceMesh dc={dc} name={name} instances={live.data} />}
        {total > 0 && hasMetrics && <Traffic dc={dc} service={name} />}
        {total > 0 && <Readers kind="service" name={name} />}
      </WithHistory>
    </Page>
  );
}

function summarize(instances: readonly Instance[]) {
  const counts = countStates(instances.map(({ Checks }) => computeState(Checks)));
  return {
    counts,
    state: stateOfService(counts),
    nodeCount: new Set(instances.map(({ Node }) => Node.Node)).size,
    tags: distinct(instances.flatMap(({ Service }) => Service.Tags ?? [])),
  };
}

/** Shows the DNS name of the service, and one name with a tag as an example. */
function DnsNames({ dc, name, tags }: { dc: string; name: string; tags: string[] }) {
  const t = useText();
  const names = [[name], ...tags.map((tag) => [tag, name])]
    .flatMap((labels) => dnsName(dc, 'service', labels) ?? [])
    .slice(0, 2);
  return (
    <Card title={t.dnsNames} aside={names.length > 1 && t.dnsByTag}>
      <div className="padded stack tight">
        {names.map((text) => (
          <Copyable key={text} text={text} />
        ))}
        {names.length === 0 && <p className="muted">{t.noDnsName}</p>}
      </div>
    </Card>
  );
}
