import { Network } from 'lucide-react';
import { useMemo } from 'react';
import { Card } from '../../design/Card';
import { Empty } from '../../design/Empty';
import { ChoiceField } from '../../design/Fields';
import { type Column, Table } from '../../design/Table';
import { Loaded } from '../../live/Loaded';
import { UnlessHidden } from '../../live/UnlessHidden';
import { Link } from '../../routing/Link';
import { useSearchParam } from '../../routing/location';
import { Decision } from '../Decision';
import { meshPath } from '../meshPath';
import { useText as useMeshText } from '../messages';
import { ServiceField } from '../ServiceField';
import { computeErrorShares, formatLatency, formatRate, formatShare, getRate, isTcp, toneOfFailures } from '../traffic';
import { type MeshEdge, nameOfEdge, type Topology, useTopology } from '../useTopology';
import { Graph } from './Graph';
import { listCalls, throughGateways } from './gateways';
import { Legend } from './Legend';
import { around } from './layout';
import { useText } from './messages';
import { computeSubsetShares, type ObservedService, observe, toneOfService } from './observed';
import { ServiceBox, Subsets } from './ServiceBox';
import { useSteadyTraffic } from './steadyTraffic';

/** A graph of more services is mostly crossing lines, so the page first offers a list to choose from. */
const drawnMax = 30;

const tones = ['critical', 'warning', 'passing', ''];

export function TopologyPage({ dc }: { dc: string }) {
  const t = useText();
  return (
    <Loaded live={useTopology(dc)}>
      {(whole) =>
        whole.Services.length > 0 ? (
          <Mesh key={dc} dc={dc} reported={whole} />
        ) : (
          <UnlessHidden>
            <Empty icon={Network} title={t.empty}>
              {t.emptyAdvice}
            </Empty>
          </UnlessHidden>
        )
      }
    </Loaded>
  );
}

function Mesh({ dc, reported }: { dc: string; reported: Topology }) {
  const t = useText();
  const whole = useSteadyTraffic(reported);
  const [focus, setFocus] = useSearchParam('focus');
  const [chosenHops, setHops] = useSearchParam('hops');
  const [view, setView] = useSearchParam('view');
  const hops = Math.min(Number(chosenHops) || 1, 3);
  const routed = useMemo(() => throughGateways(whole), [whole]);
  const topology = useMemo(() => around(routed, focus, hops), [routed, focus, hops]);
  // The colour of a service depends on all of its traffic, including the edges that are not shown.
  const services = useMemo(() => {
    const shown = new Set(topology.Services.map(({ Name }) => Name));
    return observe(routed).filter(({ Name }) => shown.has(Name));
  }, [routed, topology]);
  const isFocused = topology !== routed;
  // The graph routes calls through gateways. The table shows each call's original source and destination instead,
  // because intentions and the diagnosis refer to those services.
  const calls = [...new Set([...around(whole, focus, hops).Edges, ...listCalls(whole, focus)])];
  const isLarge = !isFocused && services.length > drawnMax;
  const isList = isLarge && view !== 'graph';
  return (
    <>
      <div className="row mesh-toolbar">
        <ServiceField dc={dc} label={t.focus} value={focus} onChange={setFocus} />
        {isFocused && <ChoiceField label={t.hops} choices={['1', '2', '3']} value={String(hops)} onChange={setHops} />}
        {isFocused && (
          <Link className="button" to={meshPath(dc, 'topology')}>
            {t.showAll}
          </Link>
        )}
        {isLarge && (
          <button type="button" className="button wide-only" onClick={() => setView(isList ? 'graph' : '')}>
            {isList ? t.showGraph : t.showList}
          </button>
        )}
      </div>
      {whole.Truncated && <p className="notice warning">{t.truncated}</p>}
      <div className="wide-only">
        <Card title={t.counts(services.length, calls.length)} aside={isList && t.choose}>
          {isList ? (
            <ServiceList dc={dc} services={services.filter(({ Name }) => Name.includes(focus))} />
          ) : (
            <>
              <Legend hasTcp={calls.some(isTcp)} />
              <Graph
                dc={dc}
                topology={topology}
                services={services}
                selected={focus}
                isStar={isFocused && hops === 1}
              />
            </>
          )}
        </Card>
      </div>
      <div className="card">
        <Connections dc={dc} edges={calls} />
      </div>
    </>
  );
}

function ServiceList({ dc, services }: { dc: string; services: ObservedService[] }) {
  const t = useText();
  const computeRank = (service: ObservedService) => tones.indexOf(toneOfService(service));
  if (services.length === 0) return <p className="padded muted">{t.noMatch}</p>;
  return (
    <div className="mesh-services padded">
      {services
        .toSorted((a, b) => computeRank(a) - computeRank(b))
        .map((service) => (
          <ServiceBox key={service.Name} dc={dc} service={service} />
        ))}
    </div>
  );
}

export function Connections({ dc, edges }: { dc: string; edges: MeshEdge[] }) {
  const t = { ...useMeshText(), ...useText() };
  const columns: Column<MeshEdge>[] = [
    {
      id: 'call',
      title: t.calls,
      cell: (edge) => (
        <Link className="name" to={meshPath(dc, 'explain', { source: edge.Source, destination: edge.Destination })}>
          {nameOfEdge(edge)}
        </Link>
      ),
    },
    {
      id: 'decision',
      title: t.decision,
      width: 110,
      cell: ({ Action }) => <Decision action={Action} />,
      compare: (a, b) => Number(b.Action === 'deny') - Number(a.Action === 'deny'),
    },
    {
      id: 'traffic',
      title: t.traffic,
      width: 190,
      cell: (edge) => <Rates edge={edge} />,
      compare: (a, b) => getRate(b) - getRate(a),
    },
    {
      id: 'latency',
      title: t.latency,
      width: 116,
      only: 'wide',
      cell: formatLatency,
      compare: (a, b) => (b.Traffic?.MeanMilliseconds ?? 0) - (a.Traffic?.MeanMilliseconds ?? 0),
    },
    {
      id: 'subsets',
      title: t.subsets,
      width: 150,
      only: 'desktop',
      cell: (edge) => <Subsets subsets={computeSubsetShares([edge])} />,
    },
    {
      id: 'origin',
      title: t.origin,
      width: 140,
      only: 'desktop',
      cell: (edge) => (edge.Declared ? t.declared : t[edge.Traffic ? 'observed' : 'intended']),
    },
  ];
  return <Table label={t.calls} rows={edges} columns={columns} getKey={nameOfEdge} sortedBy="decision" />;
}

function Rates({ edge }: { edge: MeshEdge }) {
  const t = useText();
  const { failed, denied } = computeErrorShares(edge);
  return (
    <div className="row">
      {edge.Traffic && formatRate(getRate(edge))}
      {isTcp(edge) && (
        <span className="badge" title={t.tcp}>
          TCP
        </span>
      )}
      {failed > 0 && <span className={`badge ${toneOfFailures(failed)}`}>{t.failed(formatShare(failed))}</span>}
      {denied > 0 && <span className="badge critical">{t.denied(formatShare(denied))}</span>}
    </div>
  );
}
