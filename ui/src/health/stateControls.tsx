import { rowsMax } from '../catalog/summary';
import { Filter } from '../design/Filters';
import type { Column } from '../design/Table';
import { compareStates, type State, states } from './health';
import { useText } from './messages';
import { StateBadge, useStateNames } from './StateBadge';

export function StateFilter({
  isOfServices,
  ...props
}: {
  value: string;
  onChange: (value: string) => void;
  isOfServices?: boolean;
}) {
  const names = useStateNames(isOfServices);
  return (
    <Filter
      {...props}
      label={useText().state}
      choices={states}
      names={new Map(states.map((state) => [state, names[state]]))}
    />
  );
}

export function useStateColumn({ isOfServices = false } = {}): Column<{ state: State }> {
  return {
    id: 'state',
    title: useText().state,
    width: 134,
    cell: ({ state }) => <StateBadge state={state} isOfServices={isOfServices} />,
    compare: (a, b) => compareStates(a.state, b.state),
  };
}

/** Shows a notice if a list has reached the servers' row limit. */
export function OnlyWorst({ count }: { count: number }) {
  const t = useText();
  return count >= rowsMax && <p className="notice">{t.onlyWorst(count)}</p>;
}
