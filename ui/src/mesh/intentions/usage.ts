import { sum } from '../traffic';
import type { Hits, MeshEdge } from '../useTopology';
import { type Intention, isLocal } from './intention';

/** An exact name takes precedence over `*`, and an exact destination over an exact source. */
const computeRank = (source: string, destination: string) => Number(source !== '*') + 2 * Number(destination !== '*');

/** The edges that an intention decides, or would decide if it were saved. */
export const decidedBy = ({ SourceName, DestinationName }: Intention, edges: MeshEdge[]) =>
  edges.filter(
    ({ Source, Destination, Intention: deciding }) =>
      ['*', Source].includes(SourceName) &&
      ['*', Destination].includes(DestinationName) &&
      (!deciding || computeRank(...deciding) <= computeRank(SourceName, DestinationName)),
  );

/** Counts the calls that the intention allowed or denied. Returns undefined if there are none. */
export function countHits(intention: Intention, edges: MeshEdge[]): Hits | undefined {
  const hits = decidedBy(intention, isLocal(intention) ? edges : [])
    .flatMap(({ Traffic }) => [
      intention.Action !== 'deny' && Traffic?.Allowed,
      intention.Action !== 'allow' && Traffic?.Denied,
    ])
    .filter((it) => !!it);
  const Last = hits
    .map((it) => it.Last)
    .sort()
    .at(-1);
  return Last ? { Count: sum(hits.map((it) => it.Count)), Last } : undefined;
}
