import { path } from '../api/url';
import { Card } from '../design/Card';
import { Items } from '../design/Items';
import { StateBadge } from '../health/StateBadge';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import {
  findListenerFault,
  findRejection,
  type GatewayEntry,
  type Listener,
  listCertificates,
  listPaths,
  listServices,
  type Route,
  refersTo,
} from './gateway';
import { useText } from './messages';

interface Props {
  dc: string;
  name: string;
}

const pollSeconds = 5;
const shownFirst = 10;

/** The listeners of an API gateway or an ingress gateway. An ingress gateway lists its services in its listeners. */
export function GatewayListeners({ dc, name, kind }: Props & { kind: string }) {
  const t = useText();
  const live = useLive<GatewayEntry>(path`/v1/config/${kind}/${name}`, { dc }, pollSeconds);
  return (
    <Card title={t.listeners}>
      <Loaded live={live} missing={<p className="padded muted">{t.noListeners}</p>}>
        {(gateway) => (
          <Items items={gateway.Listeners ?? []} getKey={keyOfListener} first={shownFirst} empty={t.noListeners}>
            {(listener) => <ListenerLine dc={dc} listener={listener} fault={findListenerFault(gateway, listener)} />}
          </Items>
        )}
      </Loaded>
    </Card>
  );
}

const keyOfListener = ({ Name, Port }: Listener) => `${Name}:${Port}`;

function ListenerLine({ dc, listener, fault }: { dc: string; listener: Listener; fault?: string }) {
  const t = useText();
  const { Name, Port, Protocol, Hostname, Services } = listener;
  const certificates = listCertificates(listener);
  return (
    <div className="stack tight">
      <div className="row">
        {fault && <StateBadge state="critical" label={t.rejected} />}
        {Name && <span className="name">{Name}</span>}
        <code>{`${Protocol} ${Hostname ?? ''}:${Port}`}</code>
        {certificates.length > 0 && <span className="muted">{t.certificates(certificates.join(', '))}</span>}
        <Destinations dc={dc} services={(Services ?? []).map((it) => it.Name)} />
      </div>
      {fault && <Reason text={fault} />}
    </div>
  );
}

/** The routes that name an API gateway as a parent. The rejected routes come first. */
export function GatewayRoutes({ dc, name }: Props) {
  const t = useText();
  const http = useLive<Route[]>('/v1/config/http-route', { dc }, pollSeconds);
  const tcp = useLive<Route[]>('/v1/config/tcp-route', { dc }, pollSeconds);
  const select = (routes: Route[]) =>
    routes
      .filter(({ Parents }) => Parents?.some((it) => refersTo(it, name)))
      .map((route) => ({ route, rejection: findRejection(route, name) }))
      .sort((a, b) => Number(!a.rejection) - Number(!b.rejection));
  return (
    <Card title={t.routes}>
      <Loaded live={http}>
        {(httpRoutes) => (
          <Loaded live={tcp}>
            {(tcpRoutes) => (
              <Items
                items={select([...httpRoutes, ...tcpRoutes])}
                getKey={({ route }) => `${route.Kind}/${route.Name}`}
                first={shownFirst}
                empty={t.noRoutes}
              >
                {(item) => <RouteLine dc={dc} {...item} />}
              </Items>
            )}
          </Loaded>
        )}
      </Loaded>
    </Card>
  );
}

function RouteLine({ dc, route, rejection }: { dc: string; route: Route; rejection?: string }) {
  const t = useText();
  const matches = [...(route.Hostnames ?? []), ...listPaths(route)];
  return (
    <div className="stack tight">
      <div className="row">
        {rejection && <StateBadge state="critical" label={t.rejected} />}
        {!rejection && route.Status?.Conditions?.[0] && <StateBadge state="passing" label={t.accepted} />}
        <span className="name">{route.Name}</span>
        <span className="muted">{route.Kind}</span>
        {matches.length > 0 && <code>{matches.join(' ')}</code>}
        <Destinations dc={dc} services={listServices(route)} />
      </div>
      {rejection && <Reason text={rejection} />}
    </div>
  );
}

function Destinations({ dc, services }: { dc: string; services: string[] }) {
  return services.map((service) => (
    <span key={service}>→ {service === '*' ? service : <Link to={paths.service(dc, service)}>{service}</Link>}</span>
  ));
}

function Reason({ text }: { text: string }) {
  return <p className="mono">{text}</p>;
}
