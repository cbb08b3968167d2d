import { useCallback, useMemo, useState } from 'react';
import { computeErrorShares, formatLatency, formatRate, formatShare, getRate, isTcp, toneOfFailures } from '../traffic';
import { type MeshEdge, nameOfEdge, type Topology } from '../useTopology';
import { computeLabelPlaces, computePlaces, type Place, placesAround } from './layout';
import { useText } from './messages';
import { computeErrorShare, type ObservedService } from './observed';
import { ServiceBox } from './ServiceBox';
import { compact, findLabelLeft, findLeft, findMiddle, fit, measureBend, type Sizes } from './sizes';

const origin = { layer: 0, row: 0 };

/** More labels would make the graph unreadable. The table has the figures of all edges. */
const labelsMax = 100;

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
  const [available, measure] = useWidth();
  const { at, boxes, labels } = useMemo(() => {
    const places = isStar ? placesAround(topology, selected) : computePlaces(topology);
    const at = (name: string) => places.get(name) ?? origin;
    const labels = computeLabelPlaces(topology.Edges.length <= labelsMax ? topology.Edges : [], at);
    return { at, boxes: [...places.values()], labels };
  }, [topology, selected, isStar]);
  const { sizes, width, height, zoom } = fit(available, boxes, [...labels.values()]);
  return (
    <div ref={measure} className={`mesh-graph mesh-lines ${isStar ? '' : 'is-bounded'}`}>
      <div className={sizes === compact ? 'is-compact' : undefined} style={{ width, height, zoom }}>
        <svg width={width} height={height} aria-hidden="true">
          {topology.Edges.map((edge) => (
            <Arrow
              key={nameOfEdge(edge)}
              sizes={sizes}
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
            style={{
              ...sizes.box,
              left: findLeft(sizes, at(service.Name)),
              top: findMiddle(sizes, at(service.Name)) - sizes.box.height / 2,
            }}
          />
        ))}
      </div>
    </div>
  );
}

/** Returns the inner width of an element, and the ref that follows it. */
function useWidth() {
  const [width, setWidth] = useState(Number.POSITIVE_INFINITY);
  const measure = useCallback((element: HTMLElement | null) => {
    if (!element) return;
    // The browser rounds the width, and a fraction of a pixel too much would cause a scroll bar.
    const update = () => setWidth(element.clientWidth - 1);
    const observer = new ResizeObserver(update);
    update();
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [width, measure] as const;
}

function Arrow({ sizes, edge, from, to, via }: { sizes: Sizes; edge: MeshEdge; from: Place; to: Place; via?: Place }) {
  const rate = getRate(edge);
  return (
    <g className={chooseClass(edge)}>
      <path d={buildPath(sizes, from, to, via)} strokeWidth={1.5 + Math.min(3.5, Math.log10(1 + rate))} />
      <polygon points={buildArrowhead(sizes, from, to)} />
      {via && rate > 0 && <Label sizes={sizes} edge={edge} place={via} />}
    </g>
  );
}

/** An edge that runs backwards uses other points on the boxes than the forward edge between the same services. */
function computeEnds(sizes: Sizes, from: Place, to: Place) {
  const [leaves, arrives] = [from.layer <= to.layer ? 1 : -1, from.layer < to.layer ? 1 : -1];
  const shift = arrives > 0 ? 0 : 18;
  return {
    leaves,
    arrives,
    start: {
      x: findLeft(sizes, from) + (leaves > 0 ? sizes.box.width : 0),
      y: findMiddle(sizes, from) + leaves * -shift,
    },
    tip: { x: findLeft(sizes, to) + (arrives > 0 ? 0 : sizes.box.width), y: findMiddle(sizes, to) + shift },
  };
}

function buildPath(sizes: Sizes, from: Place, to: Place, via?: Place) {
  const { leaves, arrives, start, tip } = computeEnds(sizes, from, to);
  const bend = measureBend(sizes);
  const end = tip.x - 9 * arrives;
  if (!via)
    return `M${start.x} ${start.y}C${start.x + 2 * bend * leaves} ${start.y} ${end - 2 * bend * arrives} ${tip.y} ${end} ${tip.y}`;
  const [first, last, y] = [start.x + bend * leaves, tip.x - bend * arrives, findMiddle(sizes, via)];
  const curve = (x1: number, y1: number, x2: number, y2: number) =>
    `C${(x1 + x2) / 2} ${y1} ${(x1 + x2) / 2} ${y2} ${x2} ${y2}`;
  return `M${start.x} ${start.y}${curve(start.x, start.y, first, y)}H${last}${curve(last, y, end, tip.y)}`;
}

function buildArrowhead(sizes: Sizes, from: Place, to: Place) {
  const { arrives, tip } = computeEnds(sizes, from, to);
  const base = tip.x - 10 * arrives;
  return `${tip.x},${tip.y} ${base},${tip.y - 6} ${base},${tip.y + 6}`;
}

function Label({ sizes, edge, place }: { sizes: Sizes; edge: MeshEdge; place: Place }) {
  const t = useText();
  const { failed, denied } = computeErrorShares(edge);
  const { label } = sizes;
  const share = formatShare(computeErrorShare(edge));
  const figures = [formatRate(getRate(edge)), isTcp(edge) ? 'TCP' : formatLatency(edge)].filter(Boolean);
  const lines = sizes === compact ? figures : [figures.join(' · ')];
  // "0% failed" would read as a verdict on the requests inside the connections.
  const failures = isTcp(edge) && !failed ? t.connects : t.failed(share);
  const [x, y] = [findLabelLeft(sizes, place) + label.width / 2, findMiddle(sizes, place)];
  return (
    <>
      <rect {...label} x={findLabelLeft(sizes, place)} y={y - label.height / 2} rx={6} />
      {lines.map((line, at) => (
        <text key={line} x={x} y={y + 16 * at - 8 * lines.length}>
          {line}
        </text>
      ))}
      <text x={x} y={y + 8 * lines.length} className="mesh-errors">
        {denied > failed ? t.denied(share) : failures}
      </text>
    </>
  );
}

function chooseClass(edge: MeshEdge) {
  const { failed, denied } = computeErrorShares(edge);
  if (edge.Action === 'deny') return 'critical is-denied';
  if (denied) return `${toneOfFailures(failed + denied)} is-denied`;
  if (failed) return toneOfFailures(failed);
  if (getRate(edge)) return 'passing';
  return edge.Declared || edge.Traffic ? 'is-idle' : 'is-intended';
}
