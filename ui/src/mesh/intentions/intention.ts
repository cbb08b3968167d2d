export interface Intention {
  SourceName: string;
  SourcePeer?: string;
  SourceSamenessGroup?: string;
  DestinationName: string;
  /** Absent if it has rules for requests. */
  Action?: 'allow' | 'deny';
  Description?: string;
}

export const exactIntention = '/v1/connect/intentions/exact';

export const endsOf = (intention: Intention) => ({
  source: intention.SourceName,
  destination: intention.DestinationName,
});

export function nameOfIntention({ SourceName, SourcePeer, SourceSamenessGroup, DestinationName }: Intention) {
  const cluster = SourcePeer || SourceSamenessGroup;
  return `${SourceName}${cluster ? ` (${cluster})` : ''} → ${DestinationName}`;
}
