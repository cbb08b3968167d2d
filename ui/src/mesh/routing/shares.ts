import { sum } from '../traffic';

/**
 * Sets one percentage, and divides the rest proportionally among the others. The servers require a sum of exactly 100,
 * in steps of 0.01.
 */
export function shifted(weights: number[], changed: number, percent: number): number[] {
  const own = Math.round(Math.min(100, Math.max(0, percent)) * 100);
  const areOthersZero = weights.every((weight, at) => at === changed || weight === 0);
  const parts = weights.map((weight, at) => (at === changed ? 0 : Math.round(weight * 100) + Number(areOthersZero)));
  let rest = 10_000 - own;
  let partsLeft = sum(parts);
  return parts.map((part, at) => {
    const share = part && Math.round((rest * part) / partsLeft);
    rest -= share;
    partsLeft -= part;
    return (at === changed ? own : share) / 100;
  });
}

/** A healthy instance, with its weight in load balancing. */
export interface Endpoint {
  id: string;
  node: string;
  weight: number;
}

/** One destination of a splitter, with its percentage. */
export interface Branch {
  name: string;
  percent: number;
  endpoints: Endpoint[];
}

export interface InstanceShare extends Endpoint {
  percent: number;
  /** The names of the branches that send requests to the instance. More than one name means that they overlap. */
  branches: string[];
}

export const keyOfEndpoint = ({ node, id }: Endpoint) => `${node}/${id}`;

const sumWeights = (endpoints: Endpoint[]) => sum(endpoints.map(({ weight }) => weight));

/** The percentage of the splitter's requests that each instance receives. */
export function instanceShares(branches: Branch[]): InstanceShare[] {
  const shares = new Map<string, InstanceShare>();
  for (const { name, percent, endpoints } of branches) {
    const all = sumWeights(endpoints);
    for (const endpoint of endpoints) {
      const share = shares.get(keyOfEndpoint(endpoint)) ?? { ...endpoint, percent: 0, branches: [] };
      share.percent += (percent * endpoint.weight) / all;
      if (percent > 0) share.branches.push(name);
      shares.set(keyOfEndpoint(endpoint), share);
    }
  }
  return [...shares.values()];
}

/**
 * The percentages of a first splitter, by subset, for a service without a default subset. They match how the requests
 * are spread today. The whole service (the empty name) is a destination only if some instance is in no subset, because
 * the whole service includes the canary, which would then receive more than its percentage.
 */
export function firstPercentages(
  whole: Endpoint[],
  subsets: [name: string, endpoints: Endpoint[]][],
): [string, number][] {
  const covered = new Set(subsets.flatMap(([, endpoints]) => endpoints.map(keyOfEndpoint)));
  if (whole.some((it) => !covered.has(keyOfEndpoint(it)))) return [['', 100]];
  const percentages = shifted([0, ...subsets.map(([, endpoints]) => sumWeights(endpoints))], 0, 0).slice(1);
  return subsets.map(([name], at) => [name, percentages[at] ?? 0]);
}
