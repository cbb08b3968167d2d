import { instancesOf, nodeChecksOf } from '../catalog/instances';
import type { NodeDump } from '../catalog/types';
import { countStates, type State, stateOf, stateOfCheck } from '../health/health';
import { StateBar, StateLegend } from '../health/StateBar';
import { formatNumber } from '../i18n/format';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { summarizeAll } from '../services/summary';
import { useText } from './messages';

export function Totals({ dc, nodes }: { dc: string; nodes: NodeDump[] }) {
  const t = useText();
  const instances = nodes.flatMap(instancesOf);
  return (
    <div className="figures">
      <Total
        title={t.services}
        to={paths.section(dc, 'services')}
        states={summarizeAll(instances).map(({ state }) => state)}
      />
      <Total
        title={t.instances}
        to={paths.section(dc, 'services')}
        states={instances.map(({ Checks }) => stateOf(Checks))}
      />
      <Total
        title={t.nodes}
        to={paths.section(dc, 'nodes')}
        states={nodes.map((node) => stateOf(nodeChecksOf(node)))}
      />
      <Total
        title={t.checks}
        to={paths.section(dc, 'nodes')}
        states={nodes.flatMap((node) => node.Checks ?? []).map(stateOfCheck)}
      />
    </div>
  );
}

function Total({ title, to, states }: { title: string; to: string; states: State[] }) {
  const counts = countStates(states);
  return (
    <Link className="card padded stack tight" to={to}>
      <span className="muted">{title}</span>
      <span className="figure">{formatNumber(states.length)}</span>
      <StateBar counts={counts} />
      <StateLegend counts={counts} />
    </Link>
  );
}
