import { formatDate } from '../../i18n/format';
import { getRate } from '../traffic';
import { type MeshEdge, nameOfEdge, useTopology } from '../useTopology';
import type { Intention } from './intention';
import { useText } from './messages';
import { decidedBy } from './usage';

const shownMax = 8;

const computeAllowedRate = (edge: MeshEdge) => getRate(edge) - (edge.Traffic?.DeniedRate ?? 0);

/** Warns about currently allowed calls that are affected by adding a deny intention or deleting an allow intention. */
export function Affected({ dc, intention }: { dc: string; intention: Intention }) {
  const t = useText();
  const edges = decidedBy(intention, useTopology(dc).data?.Edges ?? [])
    .filter(({ Declared, Traffic, Action }) => (Declared || Traffic) && Action !== 'deny')
    .sort((a, b) => computeAllowedRate(b) - computeAllowedRate(a));
  function describe(edge: MeshEdge) {
    const [rate, last] = [computeAllowedRate(edge), edge.Traffic?.Allowed?.Last];
    if (rate > 0)
      return (intention.Action === 'deny' ? t.refuses : t.allows)(t.requests(rate, edge.Source, edge.Destination));
    return last ? t.coversIdle(nameOfEdge(edge), formatDate(last)) : t.covers(nameOfEdge(edge));
  }
  return (
    edges.length > 0 && (
      <div className="notice warning">
        <ul>
          {edges.slice(0, shownMax).map((edge) => (
            <li key={nameOfEdge(edge)}>{describe(edge)}</li>
          ))}
          {edges.length > shownMax && <li>+{edges.length - shownMax}</li>}
        </ul>
      </div>
    )
  );
}
