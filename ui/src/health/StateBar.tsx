import './health.css';
import { type Counts, states } from './health';
import { useText } from './messages';
import { useStateNames } from './StateBadge';

/** One block for each state, sized by its count. */
function Shares({ counts }: { counts: Counts }) {
  return states.map(
    (state) => counts[state] > 0 && <i key={state} className={`share ${state}`} style={{ flexGrow: counts[state] }} />,
  );
}

export function StateBar({ counts }: { counts: Counts }) {
  return (
    <span className="state-bar">
      <Shares counts={counts} />
    </span>
  );
}

export function StateLegend({ counts, isOfServices }: { counts: Counts; isOfServices?: boolean }) {
  const names = useStateNames(isOfServices);
  const t = useText();
  return (
    <span className="state-legend muted small">
      {states.map(
        (state) =>
          counts[state] > 0 && (
            <span key={state}>
              <i className={`dot ${state}`} /> {t.count(counts[state], names[state])}
            </span>
          ),
      )}
    </span>
  );
}
