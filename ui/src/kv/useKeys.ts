import { useLive } from '../live/useLive';

const none: string[] = [];

/** The names of all keys, sorted. All components share one query. */
export function useKeys(dc: string) {
  const live = useLive<string[]>('/v1/kv/', { dc, keys: true });
  return { live, keys: live.data ?? none };
}
