import { Network } from 'lucide-react';
import { Card } from '../../design/Card';
import { Empty } from '../../design/Empty';
import { ChoiceField } from '../../design/Fields';
import { type Column, Table } from '../../design/Table';
import { Loaded } from '../../live/Loaded';
import { Link } from '../../routing/Link';
import { useSearchParam } from '../../routing/location';
import { Decision } from '../Decision';
import { meshPath } from '../meshPath';
import { useText as useMeshText } from '../messages';
import { ServiceField } from '../ServiceField';
import { errorsOf, formatRate, formatShare, rateOf, toneOfFailures } from '../traffic';
import { type MeshEdge, nameOfEdge, useTopology } from '../useTopology';
import { Graph } from './Graph';
import { around } from './layout';
import { useText } from './messages';

export function TopologyPage({ dc }: { dc: string }) {
  const t = useText();
  const [focus, setFocus] = useSearchParam('focus');
  const [hops, setHops] = useSearchParam('hops');
  return (
    <Loaded live={useTopology(dc)}>
      {(whole) => {
        if (whole.Services.length === 0)
          return (
            <Empty icon={Network} title={t.empty}>
              {t.emptyAdvice}
            </Empty>
          );
        const topology = around(whole, focus, Math.min(Number(hops) || 1, 3));
        return (
          <>
            <div className="row">
              <ServiceField dc={dc} label={t.focus} value={focus} onChange={setFocus} />
              {focus && <ChoiceField label={t.hops} choices={['1', '2', '3']} value={hops || '1'} onChange={setHops} />}
            </div>
            {whole.Truncated && <p className="notice warning">{t.truncated}</p>}
            <div className="wide-only">
              <Card title={t.counts(topology.Services.length, topology.Edges.length)} aside={t.legend}>
                <Graph dc={dc} topology={topology} />
              </Card>
            </div>
            <Connections dc={dc} edges={topology.Edges} />
          </>
        );
      }}
    </Loaded>
  );
}

function Connections({ dc, edges }: { dc: string; edges: MeshEdge[] }) {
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
      width: 140,
      cell: ({ Action }) => <Decision action={Action} />,
      compare: (a, b) => Number(b.Action === 'deny') - Number(a.Action === 'deny'),
    },
    {
      id: 'traffic',
      title: t.traffic,
      width: 240,
      cell: (edge) => <Rates edge={edge} />,
      compare: (a, b) => rateOf(b) - rateOf(a),
    },
    {
      id: 'origin',
      title: t.origin,
      width: 160,
      only: 'desktop',
      cell: (edge) => (edge.Declared ? t.declared : t[edge.Traffic ? 'observed' : 'intended']),
    },
  ];
  return (
    <div className="card">
      <Table label={t.calls} rows={edges} columns={columns} keyOf={nameOfEdge} sortedBy="decision" />
    </div>
  );
}

function Rates({ edge }: { edge: MeshEdge }) {
  const t = useText();
  const { failed, denied } = errorsOf(edge);
  return (
    <div className="row">
      {edge.Traffic && formatRate(rateOf(edge))}
      {failed > 0 && <span className={`badge ${toneOfFailures(failed)}`}>{t.failed(formatShare(failed))}</span>}
      {denied > 0 && <span className="badge critical">{t.denied(formatShare(denied))}</span>}
    </div>
  );
}
