import { useCallback } from 'react';
import { classifyFailure } from '../api/ApiError';
import { requestJson } from '../api/client';
import { settings } from '../api/settings';
import type { Needs } from './needs';
import { useResponse } from './useResponse';

/**
 * Asks the servers on which of the resources the token lacks an access. The result is undefined until they respond. An
 * expired token lacks everything.
 */
export function useLacking(needs: Needs | undefined, Access: 'read' | 'write', Segment = '') {
  const [dc, names] = [needs?.dc, settings.AclsEnabled ? (needs?.resources.join() ?? '') : ''];
  const ask = useCallback(async () => {
    if (!names) return [];
    const resources = names.split(',');
    const json = resources.map((Resource) => ({ Resource, Segment, Access }));
    return requestJson<{ Allow: boolean }[]>('POST', '/v1/internal/acl/authorize', { query: { dc }, json }).then(
      (results) => resources.filter((_, at) => !results[at]?.Allow),
      (error) => (classifyFailure(error) === 'denied' ? resources : Promise.reject(error)),
    );
  }, [dc, names, Access, Segment]);
  const { data, error } = useResponse(ask);
  return { lacking: names ? (data ?? undefined) : [], error };
}
