import { useEffect, useState } from 'react';
import type { Live } from '../live/follow';

/** Asks again when `ask` or `revision` changes. The last answer stays until the next has arrived. */
export function useAnswer<T>(ask: () => Promise<T | null>, revision?: unknown): Live<T> {
  const [answer, setAnswer] = useState<Live<T>>({});
  useEffect(() => {
    let isWanted = true;
    ask().then(
      (data) => isWanted && setAnswer({ data }),
      (error) => isWanted && setAnswer(({ data }) => ({ data, error })),
    );
    return () => {
      isWanted = false;
    };
  }, [ask, revision]);
  return answer;
}
