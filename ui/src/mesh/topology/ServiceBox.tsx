import type { CSSProperties } from 'react';
import { Link } from '../../routing/Link';
import { meshPath } from '../meshPath';
import { formatRate, formatShare, toneOfFailures } from '../traffic';
import { useText } from './messages';
import { type ObservedService, type SubsetShare, toneOfHealth, toneOfService } from './observed';

interface Props {
  dc: string;
  service: ObservedService;
  isSelected?: boolean;
  style?: CSSProperties;
}

/** A service in the graph or in the list of a large mesh. A click shows only its neighbours. */
export function ServiceBox({ dc, service, isSelected, style }: Props) {
  const t = useText();
  const { Name, Kind, Healthy, Sidecars, inboundErrors, outboundErrors, inboundRate, subsets } = service;
  function traffic() {
    if (inboundErrors > 0 && inboundErrors >= outboundErrors) return t.inboundErrors(formatShare(inboundErrors));
    if (outboundErrors > 0) return t.outboundErrors(formatShare(outboundErrors));
    return inboundRate > 0 && t.inbound(formatRate(inboundRate));
  }
  return (
    <Link
      to={meshPath(dc, 'topology', { focus: Name })}
      title={Name}
      className={`mesh-service ${toneOfService(service)} ${Kind ? 'is-gateway' : ''}`}
      aria-current={isSelected || undefined}
      style={style}
    >
      {Kind && <small>{t[Kind]}</small>}
      <strong className="name">{Name}</strong>
      <small>
        {(Sidecars > 0 || Kind) && (
          <span>
            <i className={`dot ${toneOfHealth(service)}`} /> {Healthy}/{Sidecars}
          </span>
        )}
        {traffic()}
      </small>
      {!Kind && subsets.length > 0 && <Subsets subsets={subsets} />}
    </Link>
  );
}

export function Subsets({ subsets }: { subsets: SubsetShare[] }) {
  const t = useText();
  const formatSubset = ({ name, share }: SubsetShare) => `${name || t.anySubset} ${formatShare(share)}`;
  return (
    <span className="mesh-subsets truncate" title={subsets.map(formatSubset).join(', ')}>
      {subsets.map((subset) => (
        <span key={subset.name} className={`badge ${subset.failed ? toneOfFailures(subset.failed) : 'accent'}`}>
          {formatSubset(subset)}
        </span>
      ))}
    </span>
  );
}
