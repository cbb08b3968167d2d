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
import { type Resolver, ShiftTraffic, type Splitter } from './ShiftTraffic';

const kinds = ['service-router', 'service-splitter', 'service-resolver'];

export function RoutingPage({ dc }: { dc: string }) {
  const t = { ...useMeshText(), ...useText() };
  const [service, setService] = useSearchParam('service');
  const routers = useLive<ConfigEntry[]>('/v1/config/service-router', { dc }, 5).data ?? [];
  const resolvers = useLive<Resolver[]>('/v1/config/service-resolver', { dc }, 5).data ?? [];
  const live = useLive<Splitter[]>('/v1/config/service-splitter', { dc });
  const isOwn = ({ Name }: ConfigEntry) => Name === service;
  return (
    <>
      <div className="row">
        <ServiceField dc={dc} label={t.service} value={service} onChange={setService} />
      </div>
      <Loaded live={live}>
        {(splitters) =>
          service ? (
            <ServiceRouting
              key={service}
              dc={dc}
              service={service}
              resolvers={resolvers}
              splitter={splitters.find(isOwn) ?? firstSplitter(resolvers.find(isOwn))}
            />
          ) : (
            <Card title={t.routed}>
              <Items
                items={distinct([...routers, ...splitters, ...resolvers].map(nameOfEntry))}
                keyOf={String}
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

/** A splitter that changes nothing yet: all requests go to the default subset, or to the whole service. */
function firstSplitter(resolver: Resolver | undefined): Splitter | undefined {
  if (!resolver) return undefined;
  const subsets = [...new Set([resolver.DefaultSubset, ...Object.keys(resolver.Subsets ?? {})])];
  const Splits = subsets.map((ServiceSubset, at) => ({ Weight: at === 0 ? 100 : 0, ServiceSubset }));
  return { Kind: 'service-splitter', Name: nameOfEntry(resolver), Splits };
}

function ServiceRouting({
  dc,
  service,
  splitter,
  resolvers,
}: {
  dc: string;
  service: string;
  splitter?: Splitter;
  resolvers: Resolver[];
}) {
  const t = useText();
  const live = useLive<{ Chain: Chain }>(path`/v1/discovery-chain/${service}`, { dc });
  const links = kinds.map((kind) => (
    <Link key={kind} to={meshPath(dc, 'entries', { kind, name: service })}>
      {kind}
    </Link>
  ));
  return (
    <Loaded live={live}>
      {({ Chain: chain }) => (
        <>
          <Card title={t.flow} aside={links}>
            <div className="padded">
              <Flow chain={chain} node={chain.StartNode} />
            </div>
          </Card>
          {splitter && splitter.Splits.length > 1 && chain.Protocol !== 'tcp' && (
            <ShiftTraffic dc={dc} splitter={splitter} resolvers={resolvers} />
          )}
        </>
      )}
    </Loaded>
  );
}
