import { createContext, useCallback } from 'react';
import { requestJson } from '../../api/client';
import { settings } from '../../api/settings';
import { useResponse } from '../../live/useResponse';

/** Whether the pages show the controls for editing. */
export const MayWrite = createContext(false);

/** True unless the servers have said that the token may not write the resource. */
export function useWritePermission(dc: string, Resource = 'acl', Segment = ''): boolean {
  const ask = useCallback(
    async () =>
      !settings.AclsEnabled
        ? null
        : requestJson<{ Allow: boolean }[]>('POST', '/v1/internal/acl/authorize', {
            query: { dc },
            json: [{ Resource, Segment, Access: 'write' }],
          }),
    [dc, Resource, Segment],
  );
  return useResponse(ask).data?.[0]?.Allow !== false;
}
