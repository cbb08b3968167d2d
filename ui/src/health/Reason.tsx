import type { Check } from '../catalog/types';
import { useText } from './messages';
import { reasonIn } from './output';

/** Why a check is not passing, in at most two lines. */
export function Reason({ check, className = 'mono' }: { check: Check; className?: string }) {
  const t = useText();
  // The API does not say whether a check has run. A check without a type is not run by an agent.
  const mayBeNew = check.Status === 'critical' && Boolean(check.Type);
  const reason = reasonIn(check.Output) || check.Notes || (mayBeNew ? t.noOutput(check.Name) : check.Name);
  return (
    <span className={`reason ${className}`} title={reason}>
      {reason}
    </span>
  );
}
