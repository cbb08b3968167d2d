import { CircleCheck, CircleX, TriangleAlert, Wrench } from 'lucide-react';
import type { State } from './health';
import { useText } from './messages';

export const stateIcons = { critical: CircleX, warning: TriangleAlert, maintenance: Wrench, passing: CircleCheck };

/** A whole service is down or degraded where a check is critical or warns. */
export function useStateNames(isOfServices?: boolean): Record<State, string> {
  const t = useText();
  return isOfServices ? { ...t, critical: t.down, warning: t.degraded } : t;
}

/** A state as colour, shape and word, so that it can be read without one of them. */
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
