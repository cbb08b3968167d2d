import { type Summary, toCounts } from '../catalog/summary';
import { compareStates, stateOfService, sumCounts } from '../health/health';
import { StateBar } from '../health/StateBar';
import { formatNumber } from '../i18n/format';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { FailingCallsBadge } from './FailingCallsText';
import { combine } from './failingCalls';
import { useText } from './messages';
import { useFailingCalls } from './useFindings';

/** Four lines on a desktop. The worst services come first, and the list has the others. */
const tilesMax = 24;

export function ServiceTiles({ dc, summary }: { dc: string; summary: Summary }) {
  const failing = useFailingCalls(dc, summary);
  const tiles = summary.Services.filter(({ SidecarOf }) => !SidecarOf)
    .map(({ Name, Instances }) => {
      const counts = toCounts(Instances);
      return { Name, counts, ...combine(stateOfService(counts), failing.get(Name)) };
    })
    .sort((a, b) => compareStates(a.state, b.state));
  return (
    <nav className="tiles" aria-label={useText().services}>
      {tiles.slice(0, tilesMax).map(({ Name, counts, state, calls }) => (
        <Link key={Name} className={`card ${state}`} to={paths.service(dc, Name)}>
          <span className="name">{Name}</span>
          <span className="muted small">
            {formatNumber(counts.passing)}/{formatNumber(sumCounts(counts))}
          </span>
          {calls ? <FailingCallsBadge calls={calls} /> : <StateBar counts={counts} />}
        </Link>
      ))}
    </nav>
  );
}
