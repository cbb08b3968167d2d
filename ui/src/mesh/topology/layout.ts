import { stratify, tree } from 'd3-hierarchy';
import type { MeshEdge, Topology } from '../useTopology';

/** In layers from left to right, and rows from top to bottom. */
export interface Place {
  layer: number;
  row: number;
}

/** A taller tree would leave the visible part of the graph nearly empty, so its layers are packed from the top instead. */
const treeRowsMax = 12;

/**
 * Places each service to the right of its sources, and breaks a cycle at its entry point. The layout uses only the tree
 * that links each service to its last source, so it takes linear time. It ignores health and intention decisions, so
 * that services do not move when those change.
 */
export function computePlaces(topology: Topology): Map<string, Place> {
  const callers = lastCallers(topology);
  const root = stratify<string>()
    .id((name) => `/${name}`)
    .parentId((name) => name && `/${callers.get(name)}`)(['', ...callers.keys()]);
  const nodes = tree<string>()
    .nodeSize([1, 1])
    .separation(() => 1)(root)
    .descendants()
    .slice(1);
  const top = Math.min(...nodes.map(({ x }) => x));
  const isPacked = nodes.some(({ x }) => x - top > treeRowsMax);
  const starts = new Map(nodes.map(({ depth }, at) => [depth, at] as const).reverse());
  return new Map(
    nodes.map(({ data, x, depth }, at) => [
      data,
      { layer: depth - 1, row: isPacked ? at - (starts.get(depth) ?? 0) : x - top },
    ]),
  );
}

/** Maps each service to its last source in topological order, or to an empty string if it has no source. */
function lastCallers({ Services, Edges }: Topology): Map<string, string> {
  const calls = new Map(Services.map(({ Name }): [string, MeshEdge[]] => [Name, []]));
  for (const edge of Edges) calls.get(edge.Source)?.push(edge);
  const waiting = new Map(Services.map(({ Name }) => [Name, new Set<string>()]));
  for (const { Source, Destination } of Edges) waiting.get(Destination)?.add(Source);
  const placed = new Map([...waiting].filter(([, callers]) => callers.size === 0).map(([name]) => [name, '']));
  const reached = new Map<string, string>();
  const order = placed.keys();
  for (let done = 0; done < Services.length; done++) {
    if (done === placed.size) {
      const entrance = [...reached.keys(), ...waiting.keys()].find((name) => !placed.has(name)) ?? '';
      placed.set(entrance, reached.get(entrance) ?? '');
    }
    for (const { Source, Destination } of calls.get(order.next().value ?? '') ?? []) {
      const callers = waiting.get(Destination);
      callers?.delete(Source);
      if (!reached.has(Destination)) reached.set(Destination, Source);
      if (callers?.size === 0 && !placed.has(Destination)) placed.set(Destination, Source);
    }
  }
  return placed;
}

/** Returns the topology within `hops` of a service, in either direction, or all of it if the service is unknown. */
export function around(topology: Topology, service: string, hops: number): Topology {
  if (!topology.Services.some(({ Name }) => Name === service)) return topology;
  const near = new Set([service]);
  let Edges: MeshEdge[] = [];
  for (let hop = 0; hop < hops; hop++) {
    Edges = topology.Edges.filter(({ Source, Destination }) => near.has(Source) || near.has(Destination));
    for (const { Source, Destination } of Edges) near.add(Source).add(Destination);
  }
  return { Services: topology.Services.filter(({ Name }) => near.has(Name)), Edges };
}

/** Shorter layers are centred on at most this many rows, so that the selected service stays on the first screen. */
const centredRowsMax = 5;

/** Places a service between its sources and its destinations. A neighbour that is both counts as a source. */
export function placesAround({ Services, Edges }: Topology, service: string): Map<string, Place> {
  const sources = new Set(Edges.filter(({ Destination }) => Destination === service).map(({ Source }) => Source));
  const others = Services.map(({ Name }) => Name).filter((name) => name !== service);
  const layers = [others.filter((it) => sources.has(it)), [service], others.filter((it) => !sources.has(it))].filter(
    (names) => names.length > 0,
  );
  const rows = Math.min(centredRowsMax, Math.max(...layers.map((names) => names.length)));
  return new Map(
    layers.flatMap((names, layer) =>
      names.map((name, at) => [name, { layer, row: at + Math.max(0, rows - names.length) / 2 }] as const),
    ),
  );
}

/**
 * Gives the label of each edge a place of its own in the gap to the right of a layer. A label is half a row high. It
 * prefers the row of the end with fewer edges, and an edge that skips a layer runs between the rows.
 */
export function computeLabelPlaces(edges: MeshEdge[], at: (name: string) => Place): Map<MeshEdge, Place> {
  const labels = new Map<MeshEdge, Place>();
  const isFree = (layer: number, row: number) =>
    [...labels.values()].every((it) => it.layer !== layer || Math.abs(it.row - row) >= 0.5);
  for (const edge of edges) {
    const [from, to] = [at(edge.Source), at(edge.Destination)];
    const layer = from.layer < to.layer ? to.layer - 1 : to.layer;
    const inbound = edges.filter(({ Destination }) => Destination === edge.Destination).length;
    const outbound = edges.filter(({ Source }) => Source === edge.Source).length;
    const skips = Math.abs(to.layer - from.layer) > 1;
    let row = (inbound <= outbound ? to.row : from.row) + (skips || to.layer <= from.layer ? 0.5 : 0);
    while (!isFree(layer, row)) row += skips ? 1 : 0.5;
    labels.set(edge, { layer, row });
  }
  return labels;
}
