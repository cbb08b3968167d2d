import { StateBadge } from '../health/StateBadge';
import { Link } from '../routing/Link';
import { formatTitle } from './Damage';
import type { FailingCalls } from './failingCalls';
import { buildFindingPath } from './findings';
import { useText } from './messages';

/** The instances may all pass their checks, so the badge does not call the service down or degraded. */
export function FailingCallsBadge({ calls }: { calls: FailingCalls }) {
  const t = useText();
  return <StateBadge state={calls.state} label={calls.finding.Kind === 'calls-slow' ? t.slowCalls : t.failingCalls} />;
}

/** Names the finding, and leads to its diagnosis. */
export function FailingCallsLink({ dc, calls: { finding } }: { dc: string; calls: FailingCalls }) {
  return <Link to={buildFindingPath(dc, finding)}>{formatTitle(finding, useText())}</Link>;
}
