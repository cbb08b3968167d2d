import { useLive } from '../live/useLive';
import { type JournalPage, journalPath } from './journal';
import { Moment } from './Moment';
import { useText } from './messages';

const pollSeconds = 5;

/**
 * Shows when a check entered its current status, or nothing if the journal does not go back that far. The checks of a
 * node share one request.
 */
export function FailingSince({ dc, check }: { dc: string; check: { Node: string; CheckID: string; Status: string } }) {
  const t = useText();
  const { data } = useLive<JournalPage>(journalPath, { dc, node: check.Node, failing: true }, pollSeconds);
  const began = data?.Events.find(({ Name, Status }) => Name === check.CheckID && Status === check.Status);
  return (
    began && (
      <span className="muted">
        {t.since} <Moment time={began.Time} />
      </span>
    )
  );
}
