import { byCause, type Cause, newestFirst } from '../journal/causes';
import { type JournalEvent, type JournalPage, journalPath } from '../journal/journal';
import { useLive } from '../live/useLive';

const pollSeconds = 5;

/**
 * The changes of the last hour that concern a service, newest first. Config entries have their own query, because some
 * entries apply to all services, and because a flapping check must not displace them.
 */
export function useChanges(dc: string, service: string): Cause[] {
  const query = { dc, since: '1h', limit: 200, stale: false };
  const own = useLive<JournalPage>(journalPath, { ...query, service, kind: 'service,check' }, pollSeconds);
  const entries = useLive<JournalPage>(journalPath, { ...query, kind: 'config-entry,intention' }, pollSeconds);
  const applies = ({ Service, Name }: JournalEvent) =>
    Service === service || Service === '*' || /^(proxy-defaults|mesh)\//.test(Name);
  return byCause([...(own.data?.Events ?? []), ...(entries.data?.Events ?? []).filter(applies)].sort(newestFirst)).sort(
    (a, b) => newestFirst(a.lead, b.lead),
  );
}
