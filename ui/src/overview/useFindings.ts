import { useMemo } from 'react';
import { formatError } from '../api/ApiError';
import { settings } from '../api/settings';
import { type Summary, toCounts } from '../catalog/summary';
import { useReachability } from '../datacenters/Reachability';
import { useDatacenters } from '../datacenters/useDatacenters';
import { sumCounts } from '../health/health';
import { useLeader } from '../live/Connection';
import { useLive } from '../live/useLive';
import { findFailingCalls } from './failingCalls';
import { type ClusterStatus, type Finding, merged } from './findings';
import { useText } from './messages';

/** Each status request makes the servers test each other's ports. */
const statusPollSeconds = 15;

/** Only the leader has the reports of agents and proxies. A large catalog, or one of unknown size, is polled rarely. */
export function useReportedFindings(dc: string, summary: Summary | undefined, isLeaderless: boolean) {
  const seconds = summary && sumCounts(toCounts(summary.InstanceCounts)) <= 1000 ? 2 : 10;
  return useLive<Finding[]>('/v1/praetor/findings', { dc, stale: isLeaderless }, seconds);
}

/** The failing calls of each service, by its name. */
export function useFailingCalls(dc: string, summary?: Summary) {
  const findings = useReportedFindings(dc, summary, useLeader(dc).data === '').data;
  return useMemo(() => findFailingCalls(findings ?? []), [findings]);
}

/** Undefined until the first response, so that the page is never green without evidence. */
export function useFindings(dc: string, summary: Summary, isLeaderless: boolean): Finding[] | undefined {
  const t = useText();
  const live = useReportedFindings(dc, summary, isLeaderless);
  // An agent examines only its own servers. A token without agent:read gets no status.
  const hasStatus = dc === settings.LocalDatacenter && !isLeaderless;
  const status = useLive<ClusterStatus>(hasStatus ? '/v1/praetor/status' : null, {}, statusPollSeconds).data;
  const others = useReachability((useDatacenters().data ?? []).filter((name) => name !== dc));
  if (!live.data && !live.error) return undefined;
  const ofOthers = [...others]
    .filter(([, state]) => state === 'unreachable' || state === 'noLeader')
    .map(([name]): Finding => ({ Severity: 'critical', Kind: 'datacenter-down', Problem: t.datacenterDown(name) }));
  const ofError: Finding[] = live.error
    ? [{ Severity: 'warning', Kind: 'not-examined', Problem: t.notExamined, Detail: formatError(live.error) }]
    : [];
  return merged([...ofError, ...(live.data ?? []), ...ofOthers], status);
}
