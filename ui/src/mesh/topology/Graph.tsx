import { useMemo } from 'react';
import { errorsOf, formatLatency, formatRate, formatShare, rateOf, toneOfFailures } from '../traffic';
import { type MeshEdge, nameOfEdge, type Topology } from '../useTopology';
import { labelPlacesOf, type Place, placesAround, placesOf } from './layout';
import { useText } from './messages';
import { errorShareOf, type ObservedService } from './observed';
import { ServiceBox } from './ServiceBox';

// Three layers fit into a window that is 1366 pixels wide.
const box = { width: 212, height: 82 };
const label = { width: 112, height: 38 };
const gap = { width: 204, height: 10 };
const margin = 16;
const bend = (gap.width - label.width) / 2;
const origin = { layer: 0, row: 0 };

/** More labels would make the graph unreadable. The table has the figures of all edges. */
const labelsMax = 100;

const leftOf = ({ layer }: Place) => margin + layer * (box.width + gap.width);
const middleOf = ({ row }: Place) => margin + box.height / 2 + row * (box.height + gap.height);
const labelLeftOf = (place: Place) => leftOf(place) + box.width + bend;

interface Props {
  dc: string;
  topology: Topology;
  services: ObservedService[];
  selected: string;
  /** Whether the topology consists of the selected service and its direct neighbours. */
  isStar: boolean;
}

/** The table of connections provides the same information for phones, keyboards and screen readers. */
export function Graph({ dc, topology, services, selected, isStar }: Props) {
  const { at, labels, width, height } = useMemo(() => {
    const places = isStar ? placesAround(topology, selected) : placesOf(topology);
    const at = (name: string) => places.get(name) ?? origin;
    const labels = labelPlacesOf(topology.Edges.length <= labelsMax ? topology.Edges : [], at);
    const [boxes, texts] = [[...places.values()], [...labels.values()]];
    const right = Math.max(
      ...boxes.map((it) => leftOf(it) + box.width),
      ...texts.map((it) => labelLeftOf(it) + label.width),
    );
    return {
      at,
      labels,
      width: right + margin,
      height: Math.max(...[...boxes, ...texts].map(middleOf)) + box.height / 2 + margin,
    };
  }, [topology, selected, isStar]);
  return (
    <div className={`mesh-graph mesh-lines ${isStar ? '' : 'is-bounded'}`}>
      <div style={{ width, height }}>
        <svg width={width} height={height} aria-hidden="true">
          {topology.Edges.map((edge) => (
            <Arrow
              key={nameOfEdge(edge)}
              edge={edge}
              from={at(edge.Source)}
              to={at(edge.Destination)}
              via={labels.get(edge)}
            />
          ))}
        </svg>
        {services.map((service) => (
          <ServiceBox
            key={service.Name}
            dc={dc}
            service={service}
            isSelected={service.Name === selected}
            style={{ ...box, left: leftOf(at(service.Name)), top: middleOf(at(service.Name)) - box.height / 2 }}
          />
        ))}
      </div>
    </div>
  );
}

function Arrow({ edge, from, to, via }: { edge: MeshEdge; from: Place; to: Place; via?: Place }) {
  const rate = rateOf(edge);
  return (
    <g className={classOf(edge)}>
      <path d={pathOf(from, to, via)} strokeWidth={1.5 + Math.min(3.5, Math.log10(1 + rate))} />
      <polygon points={headOf(from, to)} />
      {via && rate > 0 && <Label edge={edge} place={via} />}
    </g>
  );
}

/** An edge that runs backwards uses other points on the boxes than the forward edge between the same services. */
function endsOf(from: Place, to: Place) {
  const [leaves, arrives] = [from.layer <= to.layer ? 1 : -1, from.layer < to.layer ? 1 : -1];
  const shift = arrives > 0 ? 0 : 18;
  return {
    leaves,
    arrives,
    start: { x: leftOf(from) + (leaves > 0 ? box.width : 0), y: middleOf(from) + leaves * -shift },
    tip: { x: leftOf(to) + (arrives > 0 ? 0 : box.width), y: middleOf(to) + shift },
  };
}

function pathOf(from: Place, to: Place, via?: Place) {
  const { leaves, arrives, start, tip } = endsOf(from, to);
  const end = tip.x - 9 * arrives;
  if (!via)
    return `M${start.x} ${start.y}C${start.x + 2 * bend * leaves} ${start.y} ${end - 2 * bend * arrives} ${tip.y} ${end} ${tip.y}`;
  const [first, last, y] = [start.x + bend * leaves, tip.x - bend * arrives, middleOf(via)];
  const curve = (x1: number, y1: number, x2: number, y2: number) =>
    `C${(x1 + x2) / 2} ${y1} ${(x1 + x2) / 2} ${y2} ${x2} ${y2}`;
  return `M${start.x} ${start.y}${curve(start.x, start.y, first, y)}H${last}${curve(last, y, end, tip.y)}`;
}

function headOf(from: Place, to: Place) {
  const { arrives, tip } = endsOf(from, to);
  const base = tip.x - 10 * arrives;
  return `${tip.x},${tip.y} ${base},${tip.y - 6} ${base},${tip.y + 6}`;
}

function Label({ edge, place }: { edge: MeshEdge; place: Place }) {
  const t = useText();
  const { failed, denied } = errorsOf(edge);
  const share = formatShare(errorShareOf(edge));
  const [x, y] = [labelLeftOf(place) + label.width / 2, middleOf(place)];
  return (
    <>
      <rect {...label} x={labelLeftOf(place)} y={y - label.height / 2} rx={6} />
      <text x={x} y={y - 8}>
        {[formatRate(rateOf(edge)), formatLatency(edge)].filter(Boolean).join(' · ')}
      </text>
      <text x={x} y={y + 8} className="mesh-errors">
        {denied > failed ? t.denied(share) : t.failed(share)}
      </text>
    </>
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
