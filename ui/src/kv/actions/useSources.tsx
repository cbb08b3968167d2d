import { useCallback } from 'react';
import { ActionError } from '../../live/ActionError';
import { Loading } from '../../live/Loaded';
import { useResponse } from '../../live/useResponse';
import type { Entry } from '../store/entry';
import { isGarbled } from '../store/names';
import { readAll } from '../store/requests';
import { useText } from './messages';

const none: Entry[] = [];

/**
 * Reads the entries that an action applies to, and returns them with a notice for the user. It reads them again after a
 * failure.
 */
export function useSources(dc: string, names: string[], failures: number, areRemoved: boolean) {
  const t = useText();
  const read = useCallback(async () => ({ failures, entries: await readAll(dc, names) }), [dc, names, failures]);
  const { data: reply, error } = useResponse(read);
  const data = reply?.failures === failures && reply.entries;
  if (!data) return { entries: none, notice: error ? <ActionError error={error} /> : <Loading /> };

  const garbled = data.find(({ key }) => isGarbled(key));
  if (garbled) return { entries: none, notice: <p className="notice critical">{t.garbled(garbled.key)}</p> };
  const locks = areRemoved ? data.filter((entry) => entry.session).length : 0;
  return { entries: data, notice: locks > 0 && <p className="notice warning">{t.locksLost(locks)}</p> };
}
