import { useEffect, useMemo, useState } from 'react';
import type { MeshEdge, Topology } from '../useTopology';

/** A new leader gets a report from each busy proxy within 7 seconds, and the page polls every 5 seconds. */
const keptMilliseconds = 15_000;

/**
 * Keeps the previous traffic of an edge for a moment after its traffic has disappeared, so that the graph does not
 * turn grey after an election. An idle edge is not affected, because its proxies report a rate of 0.
 */
export function useSteadyTraffic(topology: Topology): Topology {
  const [settled, setSettled] = useState(topology);
  const steady = useMemo(() => keepTraffic(settled, topology), [settled, topology]);
  const isBridging = steady !== topology;
  if (!isBridging && settled !== topology) setSettled(topology);
  useEffect(() => {
    if (!isBridging) return;
    const timer = setTimeout(() => setSettled({ Services: [], Edges: [] }), keptMilliseconds);
    return () => clearTimeout(timer);
  }, [isBridging]);
  return steady;
}

const buildKey = ({ Source, Destination }: MeshEdge) => JSON.stringify([Source, Destination]);

/** Returns `next` itself if no edge has lost its traffic. */
export function keepTraffic(previous: Topology, next: Topology): Topology {
  const known = new Map(previous.Edges.map((edge) => [buildKey(edge), edge.Traffic]));
  const Edges = next.Edges.map((edge) => {
    const kept = edge.Traffic ? undefined : known.get(buildKey(edge));
    return kept ? { ...edge, Traffic: kept } : edge;
  });
  return Edges.some((edge, at) => edge !== next.Edges[at]) ? { ...next, Edges } : next;
}
