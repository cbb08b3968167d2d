import { CircleX } from 'lucide-react';
import { useCallback } from 'react';
import { request } from '../api/client';
import { summaryPath } from '../catalog/summary';
import { formatDate, formatTime } from '../i18n/format';
import { useLeader } from './Connection';
import { useText } from './messages';
import { useResponse } from './useResponse';

export function NoLeaderAlarm({ dc }: { dc: string }) {
  return useLeader(dc).data === '' && <Alarm key={dc} dc={dc} />;
}

function Alarm({ dc }: { dc: string }) {
  const t = useText();
  const since = useResponse(useCallback(() => readLastContact(dc), [dc])).data;
  return (
    <div className="finding headline card critical access-notice" role="alert">
      <CircleX />
      <div className="grow">
        <h2>{since ? t.leaderlessSince(dc, since) : t.leaderless(dc)}</h2>
        <p>
          {t.lastKnown} {t.noLeaderAdvice}
        </p>
      </div>
    </div>
  );
}

/**
 * Returns when the responding server last heard from a leader, even if that was before the page was opened. Returns
 * null if the server has never heard from a leader.
 */
async function readLastContact(dc: string): Promise<string | null> {
  const response = await request('GET', summaryPath, { query: { dc, stale: true } });
  const milliseconds = Number(response.headers.get('X-Consul-LastContact'));
  if (!milliseconds) return null;
  const time = new Date(Date.now() - milliseconds);
  return time.toDateString() === new Date().toDateString()
    ? formatTime(time.getTime())
    : formatDate(time.toISOString());
}
