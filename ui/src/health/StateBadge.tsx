import { CircleCheck, CircleX, TriangleAlert, Wrench } from 'lucide-react';
import type { State } from './health';
import { useText } from './messages';

const icons = { critical: CircleX, warning: TriangleAlert, maintenance: Wrench, passing: CircleCheck };

/** A state as colour, shape and word, so that it can be read without one of them. */
export function StateBadge({ state, label }: { state: State; label?: string }) {
  const t = useText();
  const Icon = icons[state];
  return (
    <span className={`badge ${state}`}>
      <Icon />
      {label ?? t[state]}
    </span>
  );
}
