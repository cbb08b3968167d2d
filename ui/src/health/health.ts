import { isAgentFailure } from '../catalog/instances';
import type { Check } from '../catalog/types';

/** The most urgent state comes first. */
export const states = ['critical', 'warning', 'maintenance', 'passing'] as const;

export type State = (typeof states)[number];
export type Counts = Record<State, number>;

export const compareStates = (a: State, b: State) => states.indexOf(a) - states.indexOf(b);

/** The ID of an instance's maintenance check, or of the node's if `serviceId` is absent. */
export const maintenanceCheckId = (serviceId?: string) =>
  serviceId ? `_service_maintenance:${serviceId}` : '_node_maintenance';

export function stateOfCheck(check: Check): State {
  if (check.Status === 'passing' || check.Status === 'warning') return check.Status;
  return check.CheckID === maintenanceCheckId(check.ServiceID) ? 'maintenance' : 'critical';
}

/** The check that explains why something is not passing. Maintenance comes first: failures are expected during it. */
export function decidingCheck(checks: readonly Check[]): Check | undefined {
  const first = (state: State) => checks.find((check) => stateOfCheck(check) === state);
  return first('maintenance') ?? checks.find(isAgentFailure) ?? first('critical') ?? first('warning');
}

/** Without checks the state is passing, as it is for DNS. */
export function computeState(checks: readonly Check[]): State {
  const check = decidingCheck(checks);
  return check ? stateOfCheck(check) : 'passing';
}

export function countStates(all: readonly State[]): Counts {
  const counts = { critical: 0, warning: 0, maintenance: 0, passing: 0 };
  for (const state of all) counts[state]++;
  return counts;
}

export const sumCounts = (counts: Counts) => states.reduce((sum, state) => sum + counts[state], 0);

/**
 * A service is critical only if an instance has failed and DNS has no instance left to return. The servers rank
 * services by the same rule.
 */
export function stateOfService(counts: Counts): State {
  if (counts.critical > 0 && counts.passing + counts.warning > 0) return 'warning';
  return states.find((state) => counts[state] > 0) ?? 'passing';
}
