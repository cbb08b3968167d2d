import { createContext } from 'react';
import { useLacking } from '../../live/useLacking';

/** Whether the pages show the controls for editing. */
export const MayWrite = createContext(false);

/** True unless the servers have said that the token may not write the resource. */
export function useWritePermission(dc: string, Resource = 'acl', Segment = ''): boolean {
  return !useLacking({ dc, resources: [Resource] }, 'write', Segment).lacking?.length;
}
