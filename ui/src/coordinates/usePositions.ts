import { useLive } from '../live/useLive';
import type { Position } from './roundTrip';

/** Polled: coordinates change with every batch of updates, and by little. */
export const usePositions = (dc: string) => useLive<Position[]>('/v1/coordinate/nodes', { dc }, 10);
