import { CircleCheck, CircleHelp } from 'lucide-react';
import { useState } from 'react';
import { settings } from '../api/settings';
import type { Summary } from '../catalog/summary';
import { Items } from '../design/Items';
import { Prose } from '../design/Prose';
import { CheckSubject } from '../health/CheckSubject';
import { Reason } from '../health/Reason';
import { stateIcons } from '../health/StateBadge';
import { FailingSince } from '../journal/FailingSince';
import { Moment } from '../journal/Moment';
import { useLeader } from '../live/Connection';
import { Link } from '../routing/Link';
import { useSelf } from '../signin/session';
import { Dismiss } from './Dismiss';
import { buildFindingPath, type Finding } from './findings';
import { useText } from './messages';
import { useFindings, useReportedFindings } from './useFindings';

/** Only the first findings show when their check began to fail, because each one needs a request. */
const shownFirst = 5;

/** The built-in policies global-management and builtin/global-read-only. */
const globalPolicies = ['00000000-0000-0000-0000-000000000001', '00000000-0000-0000-0000-000000000002'];

const buildKey = ({ Kind, Service, Source, Node, Cause, Problem }: Finding) =>
  JSON.stringify(Service || Node ? [Kind, Service, Source, Node, Cause?.ServiceName] : Problem);

/** Lists the findings, worst first. A missing leader is more urgent, and `NoLeaderAlarm` shows it on every page. */
export function Damage({ dc, summary }: { dc: string; summary: Summary }) {
  const t = useText();
  const isLeaderless = useLeader(dc).data === '';
  const findings = useFindings(dc, summary, isLeaderless);
  if (!findings) return null;
  if (findings.length > 0)
    return (
      <section className="card damage" aria-label={t.attention}>
        <Items items={findings} getKey={buildKey} first={shownFirst} empty="">
          {(finding) => <Line dc={dc} finding={finding} isDated={findings.indexOf(finding) < shownFirst} />}
        </Items>
      </section>
    );
  // Without a leader, no check can change its status, so passing checks prove nothing.
  return (
    !isLeaderless && (
      <div className="finding headline card passing">
        <CircleCheck />
        <h2>{settings.AclsEnabled ? <NoVisibleProblems /> : t.noAttention}</h2>
      </div>
    )
  );
}

/** Autopilot removes a failed server from every other list. This list keeps it until it returns or is dismissed. */
export function LostServers({ dc }: { dc: string }) {
  const t = useText();
  const findings = useReportedFindings(dc, undefined, useLeader(dc).data === '').data ?? [];
  const lost = findings.filter(({ Kind }) => Kind === 'server-lost');
  return (
    lost.length > 0 && (
      <section className="card damage" aria-label={t.lostServers}>
        <Items items={lost} getKey={buildKey} first={lost.length} empty="">
          {(finding) => <Line dc={dc} finding={finding} isDated={false} />}
        </Items>
      </section>
    )
  );
}

function NoVisibleProblems() {
  const t = useText();
  const readsEverything = useSelf().data?.Policies?.some(({ ID }) => globalPolicies.includes(ID));
  return readsEverything ? t.noAttention : t.noVisibleAttention;
}

function Line({ dc, finding, isDated }: { dc: string; finding: Finding; isDated: boolean }) {
  const t = useText();
  const [isDismissing, setDismissing] = useState(false);
  const { Severity, Cause, Detail, Since, Service, Source, Remedy, ID } = finding;
  const state = Severity === 'note' ? 'maintenance' : Severity;
  const Icon = finding.Kind === 'calls-unknown' ? CircleHelp : stateIcons[state];
  const title = formatTitle(finding, t);
  // The other findings have a page or a button that leads to the repair.
  const hasRemedy = Remedy && !Cause && !ID && (!Source || finding.Kind === 'errors-invisible');
  return (
    <>
      <div className={`finding ${state}`}>
        <Icon />
        <div className="grow">
          <h2>
            <Link to={buildFindingPath(dc, finding)}>{title}</Link>
          </h2>
          {Cause ? (
            <div className="row">
              <Reason check={Cause} />
              {Service && <CheckSubject dc={dc} check={Cause} />}
              {isDated && <FailingSince dc={dc} check={Cause} />}
            </div>
          ) : (
            <div className="row">
              {Detail && (
                <span>
                  <Prose text={Detail} />
                </span>
              )}
              {Since && (
                <span className="muted">
                  {t.since} <Moment time={Since} />
                </span>
              )}
            </div>
          )}
          {hasRemedy && (
            <p className="remedy muted">
              <Prose text={Remedy} />
            </p>
          )}
        </div>
        {ID && (
          <button type="button" className="button small" onClick={() => setDismissing(true)}>
            {t.dismiss}
          </button>
        )}
      </div>
      {ID && isDismissing && <Dismiss dc={dc} id={ID} title={title} onClose={() => setDismissing(false)} />}
    </>
  );
}

/** A kind without a translation has the agent's English text. */
export function formatTitle(finding: Finding, t: ReturnType<typeof useText>): string {
  const { Kind, Problem, Service, Source, Node, Healthy = 0, Total } = finding;
  const name = Source ? `${Source} → ${Service}` : Service || Node || '';
  const share = Total ? t.share(Healthy, Total) : '';
  const titles: Record<string, string> = {
    // A rejected route concerns all instances of a gateway, so its finding has no node.
    'proxy-rejects': Node ? t.proxyRejects(name) : t.routeRejected(name),
    'proxy-certificate': t.proxyCertificate(name),
    'service-lost': t.serviceLost(name),
    'service-down': t.serviceDown(name, share),
    'sidecars-down': t.sidecarsDown(name, share),
    'calls-fail': t.callsFail(name),
    'calls-denied': t.callsDenied(name),
    unsynced: t.unsynced(Problem, name),
    dns: t.dns(Problem, name),
    'ca-signing': t.caSigning(Problem),
    'gateway-down': t.gatewayDown(name),
    'gateway-no-listener': t.gatewayNoListener(name),
    'gateway-certificate': t.gatewayCertificate(name),
    'gateway-handshakes': t.gatewayHandshakes(name),
    'proxy-no-listener': t.proxyNoListener(name),
    'calls-slow': t.callsSlow(name),
    'errors-invisible': t.errorsInvisible(Problem, name),
    'calls-unknown': t.callsUnknown,
    'node-left': t.nodeLeft(name),
    'node-down': t.nodeDown(name),
    'calls-degraded': t.callsDegraded(name),
    'calls-failed-last': t.callsFailedLast(name),
    'server-lost': t.serverLost(name),
    'service-degraded': t.serviceDegraded(name, share),
    'sidecars-degraded': t.sidecarsDegraded(name, share),
    'node-warns': t.nodeWarns(name),
    maintenance: t.inMaintenance(name, share),
  };
  return titles[Kind] ?? Problem;
}
