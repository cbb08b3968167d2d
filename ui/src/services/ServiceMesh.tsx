import { path } from '../api/url';
import type { Instance } from '../catalog/types';
import { Card } from '../design/Card';
import { fitsInPath } from '../kv/store/names';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { IntentionList } from '../mesh/intentions/IntentionsPage';
import { type Intention, isLocal } from '../mesh/intentions/intention';
import { meshPath } from '../mesh/meshPath';
import { listCalls } from '../mesh/topology/gateways';
import { Connections } from '../mesh/topology/TopologyPage';
import { useTopology } from '../mesh/useTopology';
import { Link } from '../routing/Link';
import { GatewayListeners, GatewayRoutes } from './GatewayRoutes';
import { InstanceTable } from './InstanceList';
import { useText } from './messages';
import { Upstreams } from './Upstreams';

interface Props {
  dc: string;
  name: string;
}

const pollSeconds = 5;

/** The instances through which the mesh reaches a service. A service outside the mesh has none. */
export const useMeshEndpoints = (dc: string, name: string) =>
  useLive<Instance[]>(fitsInPath(name) ? path`/v1/health/connect/${name}` : null, { dc }, pollSeconds).data ?? [];

/** Shows nothing for a service outside the mesh, and does not request the topology for such a service. */
export function ServiceMesh({ dc, name, instances }: Props & { instances: Instance[] }) {
  const t = useText();
  const endpoints = useMeshEndpoints(dc, name);
  const sidecars = endpoints.filter(({ Service }) => Service.Kind === 'connect-proxy');
  const gateways = endpoints.filter(isGateway);
  const kind = instances.find(isGateway)?.Service.Kind;
  if (endpoints.length === 0 && !kind) return null;
  return (
    <>
      {(kind === 'api-gateway' || kind === 'ingress-gateway') && <GatewayListeners dc={dc} name={name} kind={kind} />}
      {kind === 'api-gateway' && <GatewayRoutes dc={dc} name={name} />}
      {gateways.length > 0 && (
        <Card title={t.gateways}>
          <InstanceTable dc={dc} label={t.gateways} instances={gateways} />
        </Card>
      )}
      {sidecars.length > 0 && (
        <>
          <Card title={t.sidecars}>
            <InstanceTable dc={dc} label={t.sidecars} instances={sidecars} />
          </Card>
          <Upstreams dc={dc} sidecars={sidecars} />
        </>
      )}
      <Calls dc={dc} name={name} />
      <Intentions dc={dc} name={name} />
    </>
  );
}

const isGateway = ({ Service }: Instance) => Service.Kind?.endsWith('-gateway');

function Calls({ dc, name }: Props) {
  const t = useText();
  return (
    <Card title={t.traffic}>
      <Loaded live={useTopology(dc)}>
        {(topology) => {
          const edges = listCalls(topology, name);
          return edges.length > 0 ? (
            <Connections dc={dc} edges={edges} />
          ) : (
            <p className="padded muted">{t.noTraffic}</p>
          );
        }}
      </Loaded>
    </Card>
  );
}

function Intentions({ dc, name }: Props) {
  const t = useText();
  const live = useLive<Intention[]>('/v1/connect/intentions', { dc }, pollSeconds);
  const edges = useTopology(dc).data?.Edges ?? [];
  const called = new Set(edges.filter(({ Source }) => Source === name).map(({ Destination }) => Destination));
  const isInbound = (it: Intention) => it.DestinationName === name || it.DestinationName === '*';
  const isOutbound = (it: Intention) =>
    isLocal(it) && (it.SourceName === name || (it.SourceName === '*' && called.has(it.DestinationName)));
  return (
    <Card title={t.intentions} aside={<Link to={meshPath(dc, 'intentions')}>{t.allIntentions}</Link>}>
      <Loaded live={live}>
        {(all) => {
          const own = all.filter((it) => isInbound(it) || isOutbound(it));
          if (own.length === 0) return <p className="padded muted">{t.noIntentions}</p>;
          return <IntentionList dc={dc} intentions={own} edges={edges} search="" />;
        }}
      </Loaded>
    </Card>
  );
}
