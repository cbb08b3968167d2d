import { request } from '../../api/client';
import { formatVersion } from '../../conflicts/useOverwriteGuard';
import { meshPath } from '../meshPath';

export interface Intention {
  SourceName: string;
  SourcePeer?: string;
  SourceSamenessGroup?: string;
  DestinationName: string;
  /** Absent if the intention has L7 permissions. */
  Action?: 'allow' | 'deny';
  Description?: string;
}

export const exactIntention = '/v1/connect/intentions/exact';

export const isLocal = (intention: Intention) => !intention.SourcePeer && !intention.SourceSamenessGroup;

export const buildEntryPath = (dc: string, intention: Intention) =>
  meshPath(dc, 'entries', { kind: 'service-intentions', name: intention.DestinationName });

export const getEnds = (intention: Intention) => ({
  source: intention.SourceName,
  destination: intention.DestinationName,
});

export function nameOfIntention({ SourceName, SourcePeer, SourceSamenessGroup, DestinationName }: Intention) {
  const cluster = SourcePeer || SourceSamenessGroup;
  return `${SourceName}${cluster ? ` (${cluster})` : ''} → ${DestinationName}`;
}

/** Returns null if no intention has exactly this source and destination. */
export async function readIntention(dc: string, ends: ReturnType<typeof getEnds>): Promise<Intention | null> {
  const response = await request('GET', exactIntention, { query: { dc, ...ends }, accept: [404] });
  return response.ok ? response.json() : null;
}

export const formatIntention = (it: Intention | null) =>
  formatVersion(it && { Action: it.Action ?? 'L7 permissions', Description: it.Description ?? '' });
