import { useCallback } from 'react';
import { ActionError } from '../../live/ActionError';
import { Loading } from '../../live/Loaded';
import { useResponse } from '../../live/useResponse';
import type { Entry } from '../store/entry';
import { findGarbled, readAll } from '../store/requests';
import { useText } from './messages';

const none: Entry[] = [];

/** Reads the entries that an action applies to, and returns them with a notice for the user. */
export function useSources(dc: string, names: string[], areRemoved: boolean) {
  const t = useText();
  const read = useCallback(async () => {
    const all = await readAll(dc, names);
    const garbled = new Set(await findGarbled(dc, all));
    return { entries: all.filter((entry) => !garbled.has(entry)), garbled: [...garbled][0] };
  }, [dc, names]);
  const { data, error } = useResponse(read);
  if (!data) return { entries: none, notice: error ? <ActionError error={error} /> : <Loading /> };

  const { entries, garbled } = data;
  const locks = areRemoved ? entries.filter((entry) => entry.session).length : 0;
  const notice = (
    <>
      {garbled && <p className="notice warning">{t.garbled(garbled.key)}</p>}
      {locks > 0 && <p className="notice warning">{t.locksLost(locks)}</p>}
    </>
  );
  return { entries, notice };
}
