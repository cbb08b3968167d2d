import { CircleCheck } from 'lucide-react';
import { settings } from '../api/settings';
import type { Summary } from '../catalog/summary';
import { useReachability } from '../datacenters/Reachability';
import { useDatacenters } from '../datacenters/useDatacenters';
import { Items } from '../design/Items';
import { CheckSubject } from '../health/CheckSubject';
import { reasonOf } from '../health/health';
import { stateIcons } from '../health/StateBadge';
import { FailingSince } from '../journal/FailingSince';
import { useLeader } from '../live/Connection';
import { Link } from '../routing/Link';
import { useAutopilot } from '../servers/autopilot';
import { type Finding, findingsOf, stateOfFinding } from './findings';
import { useText } from './messages';
import { useMeshFindings } from './useMeshFindings';

/** Only these say since when they have failed, which takes a request each. */
const shownFirst = 5;

/** What is wrong, the worst first. The lack of a leader ranks above it all, and is shown by `NoLeaderAlarm` on every page. */
export function Damage({ dc, summary }: { dc: string; summary: Summary }) {
  const t = useText();
  const isLeaderless = useLeader(dc).data === '';
  const autopilot = useAutopilot(dc).data;
  const others = useReachability((useDatacenters().data ?? []).filter((name) => name !== dc));
  const lost = [...others].filter(([, state]) => state === 'unreachable' || state === 'noLeader').map(([name]) => name);
  const ofMesh = useMeshFindings(dc, summary, isLeaderless);
  const findings = findingsOf(dc, summary, isLeaderless ? null : autopilot, lost, ofMesh);
  if (findings.length > 0)
    return (
      <section className="card damage" aria-label={t.attention}>
        <Items items={findings} keyOf={({ to, name }) => `${to} ${name}`} first={shownFirst} empty="">
          {(finding) => <Line dc={dc} finding={finding} isDated={findings.indexOf(finding) < shownFirst} />}
        </Items>
      </section>
    );
  // Without a leader no check can change, so that all of them pass says nothing.
  return (
    !isLeaderless && (
      <div className="finding headline card passing">
        <CircleCheck />
        <h2>{settings.AclsEnabled ? t.noVisibleAttention : t.noAttention}</h2>
      </div>
    )
  );
}

function Line({ dc, finding, isDated }: { dc: string; finding: Finding; isDated: boolean }) {
  const t = useText();
  const { kind, name, to, share, cause } = finding;
  const state = stateOfFinding(finding);
  const Icon = stateIcons[state];
  return (
    <div className={`finding ${state}`}>
      <Icon />
      <div className="grow">
        <h2>
          <Link to={to}>{t[kind](name, share ? t.share(...share) : '')}</Link>
        </h2>
        {cause && (
          <div className="row">
            <span className="reason mono">{reasonOf(cause)}</span>
            {share && <CheckSubject dc={dc} check={cause} />}
            {isDated && <FailingSince dc={dc} check={cause} />}
          </div>
        )}
      </div>
    </div>
  );
}
