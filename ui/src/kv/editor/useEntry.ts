import { useCallback, useMemo, useState } from 'react';
import { classifyFailure } from '../../api/ApiError';
import type { Live } from '../../live/follow';
import { useLive } from '../../live/useLive';
import { useResponse } from '../../live/useResponse';
import { useStore } from '../../state/store';
import { lastChange } from '../actions/lastChange';
import type { Entry } from '../store/entry';
import { buildApiPath, fitsInPath } from '../store/names';
import { readKey, readKeyStale } from '../store/requests';

/**
 * Watches a key. The blocking query only triggers a separate read, because its JSON parser rounds the flags. A key that
 * cannot appear in a URL path is read again when the key list changes. The returned function shows a given entry until
 * the next read.
 */
export function useEntry(dc: string, key: string): [Live<Entry>, (entry: Entry | null) => void] {
  const hasPath = fitsInPath(key);
  const watched = useLive(buildApiPath(hasPath ? key : ''), { dc, keys: !hasPath });
  const change = useStore(lastChange);
  const read = watched.isStale && hasPath ? readKeyStale : readKey;
  const reply = useResponse(
    useCallback(() => read(dc, key), [read, dc, key]),
    useMemo(() => [watched, change], [watched, change]),
  );
  const [known, setKnown] = useState<{ data: Entry | null; replaces: Live<Entry> }>();
  const shown = known?.replaces === reply ? known : reply;
  return [
    classifyFailure(reply.error) === 'denied' ? { error: reply.error } : shown,
    (data) => setKnown({ data, replaces: reply }),
  ];
}
