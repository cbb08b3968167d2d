import { StateBadge } from '../../health/StateBadge';
import { formatRate, formatShare, sum } from '../traffic';
import { useTopology } from '../useTopology';
import { useText } from './messages';
import { type Match, shadows } from './shadows';
import { type ChainTarget, useTargetHealth } from './useTargetHealth';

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

/** A node of a discovery chain with all that follows it: routes, then splits, then instances. */
export function Flow({ chain, node }: { chain: Chain; node: string }) {
  const t = useText();
  const { Routes = [], Splits = [], Resolver } = chain.Nodes[node] ?? {};
  const targets = Resolver ? [Resolver.Target, ...(Resolver.Failover?.Targets ?? [])] : [];
  // The last route is the default one, which the server adds.
  const matches = Routes.slice(0, -1).map(({ Definition }) => Definition.Match?.HTTP);
  const branches = [
    ...Routes.map(({ Definition, NextNode }, at) => ({
      label: at === Routes.length - 1 ? t.others : `${at + 1}. ${describeMatch(Definition.Match?.HTTP)}`,
      NextNode,
    })),
    ...Splits.map(({ Weight = 0, NextNode }) => ({ label: `${Weight}%`, NextNode })),
  ];
  return (
    <ul className="mesh-flow">
      {branches.map(({ label, NextNode }, at) => (
        <li key={label + NextNode}>
          <strong>{label}</strong>
          {at < matches.length && <Shadowed earlier={matches.slice(0, at)} match={matches[at]} />}
          <Flow chain={chain} node={NextNode} />
        </li>
      ))}
      {targets.map((id, at) => (
        <li key={id}>
          {at > 0 && t.failover}
          {chain.Targets[id] && <Target dc={chain.Datacenter} target={chain.Targets[id]} />}
          {at === 0 && <Observed chain={chain} id={id} />}
        </li>
      ))}
    </ul>
  );
}

function Shadowed({ earlier, match }: { earlier: (Match | undefined)[]; match?: Match }) {
  const t = useText();
  const first = earlier.findIndex((it) => shadows(it, match));
  return first >= 0 && <StateBadge state="warning" label={t.shadowed(first + 1)} />;
}

/** What callers send to a target, as a share of what they send to all targets of the chain. Proxies count a call before any failover. */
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
  const { Service, ServiceSubset, Datacenter = dc, Peer, Subset = {} } = target;
  const { instances, healthy } = useTargetHealth(dc, target);
  return (
    <>
      <span className="name">{ServiceSubset ? `${ServiceSubset}.${Service}` : Service}</span>
      <span className="tag">{Peer ?? Datacenter}</span>
      {instances && (
        <StateBadge
          state={healthy ? 'passing' : 'critical'}
          label={instances.length ? t.healthy(healthy, instances.length) : t.noInstance}
        />
      )}
      <code className="muted">{Subset.Filter}</code>
    </>
  );
}
