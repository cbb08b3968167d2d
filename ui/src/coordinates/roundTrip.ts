/** The network coordinate of a node, in seconds (Dabek et al., "Vivaldi", section 5.4). */
export interface Position {
  Node: string;
  Coord: { Vec: number[]; Height: number; Adjustment: number };
}

/** The estimated round-trip time in milliseconds, as `praetor rtt` computes it. */
export function roundTrip({ Coord: a }: Position, { Coord: b }: Position): number {
  const distance = Math.hypot(...a.Vec.map((value, axis) => value - (b.Vec[axis] ?? 0))) + a.Height + b.Height;
  const adjusted = distance + a.Adjustment + b.Adjustment;
  return 1000 * (adjusted > 0 ? adjusted : distance);
}

export const median = (values: readonly number[]) => values.toSorted((a, b) => a - b)[values.length >> 1];
