import { settings } from '../api/settings';
import { StateBadge } from '../health/StateBadge';
import { formatDate } from '../i18n/format';
import { useLive } from '../live/useLive';
import { useNow } from '../live/useNow';
import type { ClusterStatus } from '../overview/findings';
import { useText } from './messages';

/** What the leader or a snapshot agent writes after each backup that it has verified. */
interface GoodBackup {
  Address: string;
  Time: string;
  IntervalSeconds: number;
}

/** Shows the age of the last good backup, or nothing if the token may not read the KV entry that records it. */
export function LastBackup({ dc }: { dc: string }) {
  const t = useText();
  const now = useNow();
  const { data } = useLive<{ Value: string | null }[]>('/v1/kv/consul-snapshot/last-backup', { dc }, 10);
  const backup = parseBackup(data?.[0]?.Value);
  // Applications may be able to write the key, so a warning of the servers overrides it. An agent examines only its own servers.
  const canVerify = backup && dc === settings.LocalDatacenter;
  const status = useLive<ClusterStatus>(canVerify ? '/v1/praetor/status' : null, {}, 60).data;
  const warning = status?.Findings?.find(({ Kind }) => Kind === 'backup');
  if (warning)
    return (
      <p>
        {warning.Problem}. <StateBadge state="warning" label={t.overdue} />
      </p>
    );
  if (data === undefined) return null;
  if (!backup) return <p className="muted">{t.noBackup}</p>;
  const seconds = (now - Date.parse(backup.Time)) / 1000;
  const minutes = Math.max(0, Math.floor(seconds / 60));
  // A time far in the future says nothing about the last backup either.
  const isOverdue = Math.floor(Math.abs(seconds) / 60) * 60 > 2 * backup.IntervalSeconds;
  return (
    <p title={`${formatDate(backup.Time)} ${backup.Address}`}>
      {t.lastBackup(minutes)} {isOverdue && <StateBadge state="warning" label={t.overdue} />}
    </p>
  );
}

function parseBackup(value: string | null | undefined): GoodBackup | undefined {
  try {
    const backup = JSON.parse(atob(value ?? ''));
    return Number.isNaN(Date.parse(backup.Time)) ? undefined : backup;
  } catch {
    // The key is missing, or a person has given it another value.
    return undefined;
  }
}
