import { useEffect, useState } from 'react';
import { token } from '../api/token';
import { useStore } from '../state/store';
import type { Live } from './follow';
import { pauseAfterFailures } from './pacing';
import { refreshes } from './queries';

/**
 * Calls `ask`, and calls it again after a failure or when `ask`, `revision` or the token changes. The last result is
 * kept until the next one arrives, unless the token has changed.
 */
export function useResponse<T>(ask: () => Promise<T | null>, revision?: unknown): Live<T> {
  const [reply, setReply] = useState<Live<T>>({});
  const secret = useStore(token);
  useEffect(() => token.subscribe(() => setReply({})), []);
  useEffect(() => {
    let isWanted = true;
    let retry: ReturnType<typeof setTimeout> | undefined;
    function attempt(failures: number) {
      clearTimeout(retry);
      retry = undefined;
      ask().then(
        (data) => isWanted && setReply({ data }),
        (error) => {
          if (!isWanted) return;
          setReply(({ data }) => ({ data, error }));
          retry = setTimeout(attempt, pauseAfterFailures(failures + 1), failures + 1);
        },
      );
    }
    attempt(0);
    const unsubscribe = refreshes.subscribe(() => retry !== undefined && attempt(0));
    return () => {
      unsubscribe();
      isWanted = false;
      clearTimeout(retry);
    };
  }, [ask, revision, secret]);
  return reply;
}
