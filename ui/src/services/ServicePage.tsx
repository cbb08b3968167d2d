import { useMemo } from 'react';
import { path } from '../api/url';
import { dnsName, dnsQuestion } from '../catalog/dns';
import { useInstances } from '../catalog/queries';
import { Card } from '../design/Card';
import { Copyable } from '../design/Copyable';
import { Page } from '../design/Page';
import { totalOf } from '../health/health';
import { StateBadge } from '../health/StateBadge';
import { StateLegend } from '../health/StateBar';
import { Timeline } from '../health/Timeline';
import { WithHistory } from '../journal/WithHistory';
import { Loaded, NothingVisible } from '../live/Loaded';
import { DashboardLink } from '../metrics/DashboardLink';
import { hasMetrics, Traffic } from '../metrics/Traffic';
import { paths } from '../routing/paths';
import { HowToRegister } from './HowToRegister';
import { InstanceList } from './InstanceList';
import { useText } from './messages';
import { summarize } from './summary';

export function ServicePage({ dc, name }: { dc: string; name: string }) {
  const t = useText();
  const live = useInstances(dc, name);
  const { counts, state, nodeCount, tags } = useMemo(() => summarize(name, live.data ?? []), [name, live.data]);
  const total = totalOf(counts);
  return (
    <Page
      title={name}
      crumbs={[{ label: t.services, to: paths.section(dc, 'services') }]}
      badges={total > 0 && <StateBadge state={state} />}
      summary={total > 0 && t.instancesOn(total, nodeCount)}
      actions={<DashboardLink dc={dc} service={name} />}
      question={{ http: path`/v1/health/service/${name}?dc=${dc}`, dns: dnsQuestion(dc, 'service', name) }}
    >
      <WithHistory dc={dc} of={{ service: name }}>
        <Loaded live={live}>
          {(instances) =>
            total === 0 ? (
              live.isFiltered ? (
                <NothingVisible />
              ) : (
                <HowToRegister title={t.noInstances(name, dc)} name={name} />
              )
            ) : (
              <>
                <div className="columns">
                  <Card title={t.timeline} aside={<StateLegend counts={counts} />}>
                    <div className="padded">
                      <Timeline counts={counts} />
                    </div>
                  </Card>
                  <DnsNames dc={dc} name={name} tags={tags} />
                </div>
                <InstanceList dc={dc} instances={instances} beside="node" />
                {hasMetrics && <Traffic dc={dc} service={name} />}
              </>
            )
          }
        </Loaded>
      </WithHistory>
    </Page>
  );
}

/** The name of the service, and the name that selects by its first tag as an example for the others. */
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
