import { StateBadge } from '../../health/StateBadge';
import { formatRate, formatShare, sum } from '../traffic';
import { useTopology } from '../useTopology';
import { useText } from './messages';
import { type Match, shadows } from './shadows';
import { type ChainTarget, nameOfTarget, useTargetHealth } from './useTargetHealth';

interface ChainNode {
  Routes?: { Definition: { Match?: { HTTP?: Match } }; NextNode: string }[];
  Splits?: { Weight?: number; NextNode: string }[];
  Resolver?: { Target: string; Failover?: { Targets?: string[] } };
}

export interface Chain {
  Datacenter: string;
  Protocol: string;
  StartNode: string;
  Nodes: Record<string, ChainNode>;
  Targets: Record<string, ChainTarget>;
}

/** One row for each destination of a discovery chain, under the route that leads to it. */
export function Flow({ chain }: { chain: Chain }) {
  const t = useText();
  const routes = chain.Nodes[chain.StartNode]?.Routes ?? [{ Definition: {}, NextNode: chain.StartNode }];
  // The last route is the default one, which the server adds.
  const matches = routes.slice(0, -1).map(({ Definition }) => Definition.Match?.HTTP);
  function renderRequests(route: number) {
    if (route === matches.length) return <span className="name">{route === 0 ? t.all : t.others}</span>;
    return (
      <>
        <code>{`${route + 1}. ${describeMatch(matches[route])}`}</code>{' '}
        <Shadowed earlier={matches.slice(0, route)} match={matches[route]} />
      </>
    );
  }
  const rows = routes.flatMap(({ NextNode }, route) =>
    listDestinations(chain, NextNode).map((it, at) => ({
      ...it,
      key: `${route} ${at}`,
      requests: at === 0 && renderRequests(route),
    })),
  );
  return (
    <ul className="items mesh-flow">
      <li className="muted small wide-only" aria-hidden="true">
        {[t.requests, t.weight, t.destination, t.instances, t.traffic].map((title) => (
          <span key={title}>{title}</span>
        ))}
      </li>
      {rows.map(({ key, requests, id, percent }) => (
        <li key={key}>
          <div>{requests}</div>
          {percent === undefined ? <span className="muted small">{t.failover}</span> : <strong>{percent}%</strong>}
          {chain.Targets[id] && <Target dc={chain.Datacenter} target={chain.Targets[id]} />}
          {percent !== undefined && <Observed chain={chain} id={id} />}
        </li>
      ))}
    </ul>
  );
}

/** The targets that follow a node. A failover target has no percentage. The servers have merged nested splitters. */
function listDestinations(chain: Chain, node: string, percent = 100): { id: string; percent?: number }[] {
  const { Splits = [], Resolver } = chain.Nodes[node] ?? {};
  if (!Resolver) return Splits.flatMap(({ Weight = 0, NextNode }) => listDestinations(chain, NextNode, Weight));
  return [{ id: Resolver.Target, percent }, ...(Resolver.Failover?.Targets ?? []).map((id) => ({ id }))];
}

function Shadowed({ earlier, match }: { earlier: (Match | undefined)[]; match?: Match }) {
  const t = useText();
  const first = earlier.findIndex((it) => shadows(it, match));
  return first >= 0 && <StateBadge state="warning" label={t.shadowed(first + 1)} />;
}

/** Shows a target's share of the observed traffic to all targets of the chain. Proxies count calls before failover. */
function Observed({ chain, id }: { chain: Chain; id: string }) {
  const t = useText();
  const edges = useTopology(chain.Datacenter).data?.Edges ?? [];
  const rateTo = (target?: ChainTarget) =>
    sum(
      edges
        .flatMap(
          ({ Destination, Traffic }) => (Destination === target?.Service && !target.Peer && Traffic?.Subsets) || [],
        )
        .map(({ Name, Rate }) => (Name === (target?.ServiceSubset ?? '') ? Rate : 0)),
    );
  const rate = rateTo(chain.Targets[id]);
  const all = sum(Object.values(chain.Nodes).map(({ Resolver }) => rateTo(Resolver && chain.Targets[Resolver.Target])));
  return (
    all > 0 &&
    !chain.Targets[id]?.Peer && (
      <span className="badge accent">{t.observed(formatShare(rate / all), formatRate(rate))}</span>
    )
  );
}

const describeMatch = (match: object = {}) =>
  Object.entries(match)
    .map(([name, value]) => `${name} ${JSON.stringify(value)}`)
    .join(', ') || '*';

function Target({ dc, target }: { dc: string; target: ChainTarget }) {
  const t = useText();
  const { Datacenter = dc, Peer, Subset = {} } = target;
  const { instances, healthy } = useTargetHealth(dc, target);
  return (
    <>
      <div>
        <span className="name">{nameOfTarget(target)}</span> <span className="tag">{Peer ?? Datacenter}</span>{' '}
        <code className="muted">{Subset.Filter}</code>
      </div>
      <div>
        {instances && (
          <StateBadge
            state={healthy ? 'passing' : 'critical'}
            label={instances.length ? t.healthy(healthy, instances.length) : t.noInstance}
          />
        )}
      </div>
    </>
  );
}
