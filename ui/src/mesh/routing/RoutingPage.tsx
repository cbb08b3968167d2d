import { path } from '../../api/url';
import { distinct } from '../../catalog/search';
import { Card } from '../../design/Card';
import { Items } from '../../design/Items';
import { Loaded } from '../../live/Loaded';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { useSearchParam } from '../../routing/location';
import { type ConfigEntry, nameOfEntry } from '../entries/entry';
import { meshPath } from '../meshPath';
import { useText as useMeshText } from '../messages';
import { ServiceField } from '../ServiceField';
import { type Chain, Flow } from './Flow';
import { useText } from './messages';
import { ShiftTraffic } from './ShiftTraffic';
import { hasChoice, type Resolver, type Routing, type Splitter } from './splitter';

const kinds = ['service-router', 'service-splitter', 'service-resolver'];

export function RoutingPage({ dc }: { dc: string }) {
  const t = { ...useMeshText(), ...useText() };
  const [service, setService] = useSearchParam('service');
  const routers = useLive<ConfigEntry[]>('/v1/config/service-router', { dc }, 5).data ?? [];
  const resolvers = useLive<Resolver[]>('/v1/config/service-resolver', { dc }, 5).data ?? [];
  const live = useLive<Splitter[]>('/v1/config/service-splitter', { dc });
  return (
    <>
      <div className="row mesh-toolbar">
        <ServiceField dc={dc} label={t.service} value={service} onChange={setService} />
      </div>
      <Loaded live={live}>
        {(splitters) =>
          service ? (
            <ServiceRouting key={service} dc={dc} routing={{ service, resolvers, splitters }} />
          ) : (
            <Card title={t.routed}>
              <Items
                items={distinct([...routers, ...splitters, ...resolvers].map(nameOfEntry))}
                getKey={String}
                first={50}
                empty={t.none}
              >
                {(name) => (
                  <Link className="name" to={meshPath(dc, 'routing', { service: name })}>
                    {name}
                  </Link>
                )}
              </Items>
            </Card>
          )
        }
      </Loaded>
    </>
  );
}

function ServiceRouting({ dc, routing }: { dc: string; routing: Routing }) {
  const t = useText();
  const { service } = routing;
  const live = useLive<{ Chain: Chain }>(path`/v1/discovery-chain/${service}`, { dc });
  const links = kinds.map((kind) => (
    <Link key={kind} className="button small" to={meshPath(dc, 'entries', { kind, name: service })}>
      {kind}
    </Link>
  ));
  return (
    <Loaded live={live}>
      {({ Chain: chain }) => (
        <>
          <Card title={t.flow} aside={links}>
            <Flow chain={chain} />
          </Card>
          {hasChoice(routing) && chain.Protocol !== 'tcp' && <ShiftTraffic dc={dc} routing={routing} />}
        </>
      )}
    </Loaded>
  );
}
