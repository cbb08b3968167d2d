import { useCallback } from 'react';
import { requestJson } from '../api/client';
import type { Live } from './follow';
import { useResponse } from './useResponse';

/** Sends a GET request once per token, without retries. Use it for requests that put load on many agents. */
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
