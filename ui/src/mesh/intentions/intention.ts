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
