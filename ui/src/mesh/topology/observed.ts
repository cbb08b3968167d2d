import { computeErrorShares, getRate, sum, toneOfFailures } from '../traffic';
import type { MeshEdge, MeshService, Topology } from '../useTopology';

export interface SubsetShare {
  /** Empty for calls to the whole service. */
  name: string;
  share: number;
  failed: number;
}

/** A service with the traffic that the proxies have observed. Shares are from 0 to 1. */
export interface ObservedService extends MeshService {
  inboundRate: number;
  outboundRate: number;
  /** The share of the calls to the service that fail. A denied call is not the fault of its destination. */
  inboundErrors: number;
  /** The share of the service's own calls that fail or are denied. */
  outboundErrors: number;
  subsets: SubsetShare[];
}

export function observe({ Services, Edges }: Topology): ObservedService[] {
  const ends = new Map(Services.map(({ Name }) => [Name, { inbound: [] as MeshEdge[], outbound: [] as MeshEdge[] }]));
  for (const edge of Edges) {
    ends.get(edge.Destination)?.inbound.push(edge);
    ends.get(edge.Source)?.outbound.push(edge);
  }
  return Services.map((service) => {
    const { inbound = [], outbound = [] } = ends.get(service.Name) ?? {};
    return {
      ...service,
      inboundRate: sum(inbound.map(getRate)),
      outboundRate: sum(outbound.map(getRate)),
      inboundErrors: computeMean(inbound, (edge) => computeErrorShares(edge).failed),
      outboundErrors: computeMean(outbound, computeErrorShare),
      subsets: computeSubsetShares(inbound),
    };
  });
}

export const computeErrorShare = (edge: MeshEdge) => Math.min(1, sum(Object.values(computeErrorShares(edge))));

const computeMean = (edges: MeshEdge[], computeShare: (edge: MeshEdge) => number) =>
  sum(edges.map((edge) => computeShare(edge) * getRate(edge))) / (sum(edges.map(getRate)) || 1);

/** Empty unless some calls go to a named subset. */
export function computeSubsetShares(edges: MeshEdge[]): SubsetShare[] {
  const rates = edges.flatMap(({ Traffic }) => Traffic?.Subsets ?? []).filter(({ Rate }) => Rate > 0);
  if (rates.every(({ Name }) => !Name)) return [];
  const all = sum(rates.map(({ Rate }) => Rate));
  return [...new Set(rates.map(({ Name }) => Name))].sort().map((name) => {
    const own = rates.filter(({ Name }) => Name === name);
    const rate = sum(own.map(({ Rate }) => Rate));
    return { name, share: rate / all, failed: sum(own.map(({ FailedRate = 0 }) => FailedRate)) / rate };
  });
}

export function toneOfHealth({ Sidecars, Healthy }: MeshService) {
  if (Sidecars === 0) return '';
  if (Healthy === 0) return 'critical';
  return Healthy < Sidecars ? 'warning' : 'passing';
}

/** Passing checks alone do not make a service green: that takes calls that succeed. */
export function toneOfService(service: ObservedService) {
  const errors = Math.max(service.inboundErrors, service.outboundErrors);
  const tones = [toneOfHealth(service), errors > 0 && toneOfFailures(errors)];
  if (tones.includes('critical')) return 'critical';
  if (tones.includes('warning')) return 'warning';
  return service.inboundRate + service.outboundRate > 0 ? 'passing' : '';
}
