import { useMemo } from 'react';
import { Link } from '../../routing/Link';
import { meshPath } from '../meshPath';
import { errorsOf, formatRate, rateOf, toneOfFailures } from '../traffic';
import { type MeshEdge, type MeshService, nameOfEdge, type Topology } from '../useTopology';
import { type Place, placesOf } from './layout';

const box = { width: 164, height: 36 };
const margin = 40;
const origin = { layer: 0, row: 0 };

/** More rates would cover each other. The table has them all. */
const labelsMax = 60;

const leftOf = ({ layer }: Place) => margin + layer * (box.width + 130);
const middleOf = ({ row }: Place) => margin + box.height / 2 + row * (box.height + 36);

/** The table of connections has the same for phones, keyboards and screen readers. */
export function Graph({ dc, topology }: { dc: string; topology: Topology }) {
  const places = useMemo(() => placesOf(topology), [topology]);
  const at = (name: string) => places.get(name) ?? origin;
  const width = Math.max(...[...places.values()].map(leftOf)) + box.width + margin;
  const height = Math.max(...[...places.values()].map(middleOf)) + box.height / 2 + margin;
  return (
    <div className="mesh-graph">
      <div style={{ width, height }}>
        <svg width={width} height={height} aria-hidden="true">
          {topology.Edges.map((edge) => (
            <Arrow
              key={nameOfEdge(edge)}
              edge={edge}
              from={at(edge.Source)}
              to={at(edge.Destination)}
              hasLabel={topology.Edges.length <= labelsMax}
            />
          ))}
        </svg>
        {topology.Services.map((service) => (
          <Link
            key={service.Name}
            to={meshPath(dc, 'topology', { focus: service.Name })}
            title={service.Name}
            className={toneOf(service)}
            style={{ ...box, left: leftOf(at(service.Name)), top: middleOf(at(service.Name)) - box.height / 2 }}
          >
            <span className="truncate">{service.Name}</span>
            {service.Sidecars > 0 && <small>{`${service.Healthy}/${service.Sidecars}`}</small>}
          </Link>
        ))}
      </div>
    </div>
  );
}

function toneOf({ Sidecars, Healthy }: MeshService) {
  if (Sidecars === 0) return '';
  if (Healthy === 0) return 'critical';
  return Healthy < Sidecars ? 'warning' : 'passing';
}

/** An arrow that does not end in the next layer is bent, so that it does not hide behind those of its row. */
function Arrow({ edge, from, to, hasLabel }: { edge: MeshEdge; from: Place; to: Place; hasLabel: boolean }) {
  const [x1, y1, x2, y2] = [leftOf(from) + box.width, middleOf(from), leftOf(to) - 11, middleOf(to)];
  const bend = to.layer === from.layer + 1 ? 0 : 40;
  const rate = rateOf(edge);
  return (
    <g className={classOf(edge)} strokeWidth={1 + Math.min(5, 1.5 * Math.log10(1 + rate))}>
      <path d={`M${x1} ${y1}C${x1 + 44} ${y1 - bend} ${x2 - 44} ${y2 - bend} ${x2} ${y2}h7m-6 -5l6 5l-6 5`} />
      {hasLabel && rate > 0 && (
        <text x={(x1 + x2) / 2} y={(y1 + y2) / 2 - 0.75 * bend}>
          {formatRate(rate)}
        </text>
      )}
    </g>
  );
}

function classOf(edge: MeshEdge) {
  const { failed, denied } = errorsOf(edge);
  if (edge.Action === 'deny') return 'critical is-denied';
  if (denied) return `${toneOfFailures(failed + denied)} is-denied`;
  if (failed) return toneOfFailures(failed);
  if (rateOf(edge)) return 'passing';
  return edge.Declared || edge.Traffic ? 'is-idle' : 'is-intended';
}
