import { Filter } from '../design/Filters';
import type { Column } from '../design/Table';
import { compareStates, type State, states } from './health';
import { useText } from './messages';
import { StateBadge } from './StateBadge';

export function StateFilter(props: { value: string; onChange: (value: string) => void }) {
  const t = useText();
  return (
    <Filter {...props} label={t.state} choices={states} names={new Map(states.map((state) => [state, t[state]]))} />
  );
}

export function useStateColumn(): Column<{ state: State }> {
  return {
    id: 'state',
    title: useText().state,
    width: 134,
    cell: ({ state }) => <StateBadge state={state} />,
    compare: (a, b) => compareStates(a.state, b.state),
  };
}
