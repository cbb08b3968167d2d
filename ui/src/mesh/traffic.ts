import { formatNumber } from '../i18n/format';
import type { MeshEdge } from './useTopology';

export const sum = (values: number[]) => values.reduce((all, value) => all + value, 0);

export const formatRate = (rate: number) => `${formatNumber(rate < 100 ? rate : Math.round(rate))}/s`;

export const formatShare = (share: number) => (share > 0 && share < 0.01 ? '<1%' : `${Math.round(share * 100)}%`);

export const getRate = ({ Traffic }: MeshEdge) => Traffic?.Rate ?? 0;

/**
 * The shares of denied and failed calls, from 0 to 1. The source sees a denied TCP connection as a failure, but it
 * counts here only as denied.
 */
export function computeErrorShares({ Traffic, Action }: MeshEdge) {
  if (!Traffic?.Rate) return { denied: 0, failed: 0 };
  const denied = Traffic.DeniedRate / Traffic.Rate;
  return { denied, failed: Action === 'deny' && denied ? 0 : Traffic.FailedRate / Traffic.Rate };
}

export const toneOfFailures = (share: number) => (share < 0.1 ? 'warning' : 'critical');

/** Whether the calls are TCP connections, which have no latency and whose HTTP errors are invisible. */
export const isTcp = (edge: MeshEdge) => getRate(edge) > 0 && edge.Traffic?.MeanMilliseconds === 0;

export function formatLatency({ Traffic }: MeshEdge) {
  const milliseconds = Traffic?.MeanMilliseconds;
  if (!milliseconds) return '';
  if (milliseconds >= 1000) return `${formatNumber(milliseconds / 1000)} s`;
  return `${formatNumber(milliseconds < 10 ? Math.max(0.1, milliseconds) : Math.round(milliseconds))} ms`;
}
