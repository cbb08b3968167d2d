import { SearchX } from 'lucide-react';
import { path } from '../api/url';
import { dnsQuery } from '../catalog/dns';
import { formatInstanceAddress, listInstances, serversService } from '../catalog/instances';
import { useNode } from '../catalog/queries';
import type { Instance } from '../catalog/types';
import { Card } from '../design/Card';
import { Empty } from '../design/Empty';
import { Page } from '../design/Page';
import { Properties } from '../design/Properties';
import { Tags } from '../design/Tags';
import { Checks } from '../health/Checks';
import { computeState, maintenanceCheckId } from '../health/health';
import { StateBadge } from '../health/StateBadge';
import { formatAddress } from '../i18n/format';
import { WithHistory } from '../journal/WithHistory';
import { Loaded } from '../live/Loaded';
import { Deregister } from '../registration/Deregister';
import { Maintenance } from '../registration/Maintenance';
import { Weight } from '../registration/Weight';
import { Link } from '../routing/Link';
import { navigate } from '../routing/location';
import { paths } from '../routing/paths';
import { useText } from './messages';

interface Props {
  dc: string;
  name: string;
  node: string;
  id: string;
}

/** A string in a filter cannot escape a quotation mark with a backslash alone. */
const filterString = (text: string) => `"${text.replaceAll('\\', '\\\\').replaceAll('"', '\\x22')}"`;

export function InstancePage({ dc, name, node, id }: Props) {
  const t = useText();
  const live = useNode(dc, node);
  const instance = live.data && listInstances(live.data).find(({ Service }) => Service.ID === id);
  const filter = `Node.Node == ${filterString(node)} and Service.ID == ${filterString(id)}`;
  const missing = (
    <Empty icon={SearchX} title={t.noInstance(id, node)}>
      <Link className="button" to={paths.service(dc, name)}>
        {t.otherInstances}
      </Link>
    </Empty>
  );
  return (
    <Page
      title={id}
      crumbs={[
        { label: t.services, to: paths.section(dc, 'services') },
        { label: name, to: paths.service(dc, name) },
      ]}
      badges={instance && <StateBadge state={computeState(instance.Checks)} />}
      summary={instance && `${node} · ${formatInstanceAddress(instance)}`}
      actions={instance && name !== serversService && <Actions dc={dc} instance={instance} />}
      question={{
        http: path`/v1/health/service/${name}?dc=${dc}&filter=${filter}`,
        dns: dnsQuery(dc, 'service', name),
      }}
    >
      <WithHistory dc={dc} of={{ service: name, node }}>
        <Loaded live={live} missing={missing}>
          {() => (instance ? <Details dc={dc} instance={instance} /> : missing)}
        </Loaded>
      </WithHistory>
    </Page>
  );
}

function Actions({ dc, instance }: { dc: string; instance: Instance }) {
  const subject = { dc, node: instance.Node, service: instance.Service, checks: instance.Checks };
  return (
    <>
      <Weight subject={subject} />
      <Maintenance subject={subject} instances={1} />
      <Deregister subject={subject} onDone={() => navigate(paths.service(dc, instance.Service.Service))} />
    </>
  );
}

function Details({ dc, instance }: { dc: string; instance: Instance }) {
  const t = useText();
  const { Node, Service } = instance;
  const tagged = Object.entries(Service.TaggedAddresses ?? {}).map(([tag, { Address, Port }]) => [
    `${t.address} (${tag})`,
    formatAddress(Address, Port),
  ]);
  const facts = {
    [t.node]: <Link to={paths.node(dc, Node.Node)}>{Node.Node}</Link>,
    [t.address]: formatInstanceAddress(instance),
    ...Object.fromEntries(tagged),
    [t.tags]: <Tags tags={Service.Tags} shownMax={Infinity} />,
    [t.kind]: Service.Kind || 'service',
    [t.weights]: Service.Weights && t.formatWeights(Service.Weights.Passing, Service.Weights.Warning),
  };
  return (
    <>
      {instance.Checks.some(({ CheckID }) => CheckID === maintenanceCheckId()) && (
        <p className="notice maintenance">
          {t.nodeInMaintenance} <Link to={paths.node(dc, Node.Node)}>{Node.Node}</Link>
        </p>
      )}
      <Checks dc={dc} checks={instance.Checks} />
      <div className="columns">
        <Card title={t.registration}>
          <Properties properties={facts} />
        </Card>
        <Card title={t.metadata}>
          <Properties properties={Service.Meta} empty={t.noMetadata} />
        </Card>
      </div>
    </>
  );
}
