import { CircleCheck, CircleX, TriangleAlert, Wrench } from 'lucide-react';
import type { State } from './health';
import { useText } from './messages';

export const stateIcons = { critical: CircleX, warning: TriangleAlert, maintenance: Wrench, passing: CircleCheck };

/** For a whole service, the states critical and warning are labelled "down" and "degraded". */
export function useStateNames(isOfServices?: boolean): Record<State, string> {
  const t = useText();
  return isOfServices ? { ...t, critical: t.down, warning: t.degraded } : t;
}

/** Shows a state as a colour, an icon and a word, so that the user does not depend on any one of them. */
export function StateBadge({ state, label, isOfServices }: { state: State; label?: string; isOfServices?: boolean }) {
  const names = useStateNames(isOfServices);
  const Icon = stateIcons[state];
  return (
    <span className={`badge ${state}`}>
      <Icon />
      {label ?? names[state]}
    </span>
  );
}
