import { countsOf, type ServiceRow } from '../catalog/summary';
import { stateOfService, totalOf } from '../health/health';
import { StateBar } from '../health/StateBar';
import { formatNumber } from '../i18n/format';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useText } from './messages';

/** Four lines on a desktop. The worst services come first, and the list has the others. */
const tilesMax = 24;

export function ServiceTiles({ dc, services }: { dc: string; services: ServiceRow[] }) {
  return (
    <nav className="tiles" aria-label={useText().services}>
      {services
        .filter(({ SidecarOf }) => !SidecarOf)
        .slice(0, tilesMax)
        .map(({ Name, Instances }) => {
          const counts = countsOf(Instances);
          return (
            <Link key={Name} className={`card ${stateOfService(counts)}`} to={paths.service(dc, Name)}>
              <span className="name">{Name}</span>
              <span className="muted small">
                {formatNumber(counts.passing)}/{formatNumber(totalOf(counts))}
              </span>
              <StateBar counts={counts} />
            </Link>
          );
        })}
    </nav>
  );
}
