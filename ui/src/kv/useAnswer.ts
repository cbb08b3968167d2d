import { useEffect, useState } from 'react';
import type { Live } from '../live/follow';
import { pauseAfterFailures } from '../live/pacing';

/** Asks again when `ask` or `revision` changes, and after a failure. The last answer stays until the next has arrived. */
export function useAnswer<T>(ask: () => Promise<T | null>, revision?: unknown): Live<T> {
  const [answer, setAnswer] = useState<Live<T>>({});
  useEffect(() => {
    let isWanted = true;
    let retry: ReturnType<typeof setTimeout> | undefined;
    function attempt(failures: number) {
      ask().then(
        (data) => isWanted && setAnswer({ data }),
        (error) => {
          if (!isWanted) return;
          setAnswer(({ data }) => ({ data, error }));
          retry = setTimeout(attempt, pauseAfterFailures(failures + 1), failures + 1);
        },
      );
    }
    attempt(0);
    return () => {
      isWanted = false;
      clearTimeout(retry);
    };
  }, [ask, revision]);
  return answer;
}
