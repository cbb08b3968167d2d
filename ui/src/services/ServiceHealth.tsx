import type { Instance } from '../catalog/types';
import { Card } from '../design/Card';
import { type Counts, compareStates, decidingCheck, stateOfCheck } from '../health/health';
import { Reason } from '../health/Reason';
import { StateBar, StateLegend } from '../health/StateBar';
import { FailingSince } from '../journal/FailingSince';
import { useText } from './messages';

/** The instances by state, and why the worst one fails. */
export function ServiceHealth({ dc, instances, counts }: { dc: string; instances: Instance[]; counts: Counts }) {
  const [cause] = instances
    .flatMap(({ Checks }) => decidingCheck(Checks) ?? [])
    .sort((a, b) => compareStates(stateOfCheck(a), stateOfCheck(b)));
  return (
    <Card title={useText().health} aside={<StateLegend counts={counts} />}>
      <div className="padded stack tight state-figure">
        <StateBar counts={counts} />
        {cause && (
          <p>
            <Reason check={cause} />
            <FailingSince dc={dc} check={cause} />
          </p>
        )}
      </div>
    </Card>
  );
}
