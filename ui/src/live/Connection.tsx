import { useMemo } from 'react';
import { classifyFailure } from '../api/ApiError';
import { formatTime } from '../i18n/format';
import { useStore } from '../state/store';
import { useText } from './messages';
import { isOutdated } from './queries';
import { useLive } from './useLive';

/** The leader's address, or empty if there is no leader. Polling it also detects a silently dropped connection. */
export const useLeader = (dc: string) => useLive<string>('/v1/status/leader', { dc }, 3);

function useConnection(dc: string) {
  const leader = useLeader(dc);
  const hasOldResponses = useStore(isOutdated);
  if (leader.error) {
    const failure = classifyFailure(leader.error);
    return failure === 'other' || failure === 'denied' ? 'outdated' : failure;
  }
  if (leader.data === undefined) return 'connecting';
  if (leader.data === '') return 'noLeader';
  return hasOldResponses ? 'outdated' : 'live';
}

export function ConnectionState({ dc }: { dc: string }) {
  const t = useText();
  const state = useConnection(dc);
  const tone =
    state === 'live' ? 'passing' : state === 'connecting' ? '' : state === 'outdated' ? 'warning' : 'critical';
  return (
    <span className={`connection ${tone}`} role="status" aria-label={t.connection}>
      <i className="dot" />
      {t[state]}
    </span>
  );
}

/** The banner overlays the page, so that the layout does not shift when the connection fails. */
export function ConnectionBanner({ dc }: { dc: string }) {
  const t = useText();
  const state = useConnection(dc);
  const hasOldResponses = useStore(isOutdated);
  const isWell = state === 'live' || state === 'connecting';
  const since = useMemo(() => (isWell ? 0 : Date.now()), [isWell]);
  if (isWell || state === 'noLeader' || !hasOldResponses) return null;
  return (
    <p className="notice warning connection-banner" role="alert">
      <strong>{t.outdatedSince(formatTime(since))}</strong> {t[`${state}Advice`]}
    </p>
  );
}
