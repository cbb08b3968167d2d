import { useLive } from '../live/useLive';
import type { Position } from './roundTrip';

/** Polls, because every batch of updates changes the coordinates, but only slightly. */
export const usePositions = (dc: string) => useLive<Position[]>('/v1/coordinate/nodes', { dc }, 10);
