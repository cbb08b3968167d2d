import { type StateCounts, type Summary, toCounts } from '../catalog/summary';
import { sumCounts } from '../health/health';
import { StateBar, StateLegend } from '../health/StateBar';
import { formatNumber } from '../i18n/format';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useText } from './messages';

export function Totals({ dc, summary }: { dc: string; summary: Summary }) {
  const t = useText();
  return (
    <div className="totals">
      <Total title={t.services} to={paths.section(dc, 'services')} of={summary.ServiceCounts} isOfServices />
      <Total title={t.instances} to={paths.section(dc, 'services')} of={summary.InstanceCounts} />
      <Total title={t.nodes} to={paths.section(dc, 'nodes')} of={summary.NodeCounts} />
    </div>
  );
}

function Total({
  title,
  to,
  of,
  isOfServices,
}: {
  title: string;
  to: string;
  of: StateCounts;
  isOfServices?: boolean;
}) {
  const counts = toCounts(of);
  return (
    <Link className="stack tight" to={to}>
      <span className="row">
        <span className="figure">{formatNumber(sumCounts(counts))}</span>
        <span className="muted">{title}</span>
      </span>
      <StateBar counts={counts} />
      <StateLegend counts={counts} isOfServices={isOfServices} />
    </Link>
  );
}
