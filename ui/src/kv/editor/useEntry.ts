import { useCallback, useEffect, useMemo, useState } from 'react';
import { classifyFailure } from '../../api/ApiError';
import type { Live } from '../../live/follow';
import { useLive } from '../../live/useLive';
import { useResponse } from '../../live/useResponse';
import { useStore } from '../../state/store';
import { operations } from '../actions/operations';
import type { Entry } from '../store/entry';
import { buildApiPath, fitsInPath } from '../store/names';
import { readKey, readKeyStale } from '../store/requests';

const pollMilliseconds = 2000;

/**
 * Watches a key. The blocking query only triggers a separate read, because its JSON parser rounds the flags. A key that
 * cannot appear in a URL path is polled. The returned function shows a given entry until
 * the next read.
 */
export function useEntry(dc: string, key: string): [Live<Entry>, (entry: Entry | null) => void] {
  const hasPath = fitsInPath(key);
  const watched = useLive(hasPath ? buildApiPath(key) : null, { dc });
  const change = useStore(operations).filter((it) => it.state === 'finished').length;
  const [polls, setPolls] = useState(0);
  useEffect(() => {
    if (hasPath) return;
    const timer = setInterval(() => setPolls((count) => count + 1), pollMilliseconds);
    return () => clearInterval(timer);
  }, [hasPath]);
  const read = watched.isStale && hasPath ? readKeyStale : readKey;
  const reply = useResponse(
    useCallback(() => read(dc, key), [read, dc, key]),
    useMemo(() => [watched, change, polls], [watched, change, polls]),
  );
  const [known, setKnown] = useState<{ data: Entry | null; replaces: Live<Entry> }>();
  const shown = known?.replaces === reply ? known : reply;
  return [
    classifyFailure(reply.error) === 'denied' ? { error: reply.error } : shown,
    (data) => setKnown({ data, replaces: reply }),
  ];
}
