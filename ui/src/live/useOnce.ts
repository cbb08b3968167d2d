import { useCallback } from 'react';
import { requestJson } from '../api/client';
import type { Live } from './follow';
import { useResponse } from './useResponse';

/** For a GET that makes many agents work: it is sent once for each token, and not repeated after a failure. */
export function useOnce<T>(target: string): Live<T> {
  const ask = useCallback(
    (): Promise<Live<T>> =>
      requestJson<T>('GET', target).then(
        (data) => ({ data }),
        (error) => ({ error }),
      ),
    [target],
  );
  return useResponse(ask).data ?? {};
}
