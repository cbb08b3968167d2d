import { useLive } from '../live/useLive';
import { type JournalPage, journalPath } from './journal';
import { Moment } from './Moment';
import { useText } from './messages';

const pollSeconds = 5;

/** Since when a check has had its present status. Nothing if the journal does not go back so far. The checks of a node share one request. */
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
