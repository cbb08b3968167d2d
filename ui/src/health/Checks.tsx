import { checkKey, hasAgent, hasFailedAgent } from '../catalog/instances';
import type { Check } from '../catalog/types';
import { Card } from '../design/Card';
import { Items } from '../design/Items';
import { FailingSince } from '../journal/FailingSince';
import { CheckOutput } from './CheckOutput';
import { CheckSubject } from './CheckSubject';
import { compareStates, stateOfCheck } from './health';
import { useText } from './messages';
import { StateBadge } from './StateBadge';

/** Checks of one node with their output, the failing ones first. */
export function Checks({ dc, checks }: { dc: string; checks: readonly Check[] }) {
  const t = useText();
  const isUnreported = hasFailedAgent(checks);
  const sorted = checks.toSorted((a, b) => compareStates(stateOfCheck(a), stateOfCheck(b)));
  function describe({ CheckID, Type, Interval, Definition }: Check) {
    const interval = Interval || Definition?.Interval;
    return [CheckID, Type, Definition?.HTTP ?? Definition?.TCP, interval && t.every(interval)]
      .filter(Boolean)
      .join(' · ');
  }
  return (
    <Card
      title={t.checks}
      aside={checks[0] && (hasAgent(checks) ? t.reportedBy(checks[0].Node) : t.reportedExternally)}
    >
      <Items items={sorted} getKey={checkKey} first={30} empty={t.noChecks}>
        {(check) => (
          <div className="stack tight">
            <div className="row">
              {isUnreported && check.Status === 'passing' ? (
                <span className="badge">{t.unknown}</span>
              ) : (
                <StateBadge state={stateOfCheck(check)} />
              )}
              {check.Status !== 'passing' && <FailingSince dc={dc} check={check} />}
              <h3>{check.Name || check.CheckID}</h3>
              <CheckSubject dc={dc} check={check} />
              <span className="grow wide-only" />
              <span className="muted small">{describe(check)}</span>
            </div>
            {check.Notes && <p>{check.Notes}</p>}
            {check.Output && <CheckOutput dc={dc} output={check.Output} />}
          </div>
        )}
      </Items>
    </Card>
  );
}
