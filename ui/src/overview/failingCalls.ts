import { compareStates, type State } from '../health/health';
import type { Finding } from './findings';

/** The finding that shows most clearly that the calls of a service fail, although its checks may pass. */
export interface FailingCalls {
  state: 'critical' | 'warning';
  finding: Finding;
}

/** A critical finding of these kinds means that a proxy serves no calls, so no counts may exist to say so. */
const proxyKinds = /^(sidecars|proxy|gateway)-/;

/**
 * Maps the names of services to their failing calls. The servers decide what counts as failing. The destination of
 * calls gets the severity of the finding, and their source gets a warning.
 */
export function findFailingCalls(findings: readonly Finding[]): Map<string, FailingCalls> {
  const worst = new Map<string, FailingCalls>();
  function add(service: string | undefined, state: FailingCalls['state'], finding: Finding) {
    if (service && isWorse(state, worst.get(service)?.state ?? 'passing')) worst.set(service, { state, finding });
  }
  for (const finding of findings) {
    const { Kind, Severity, Service, Source } = finding;
    if (Severity === 'note') continue;
    const isAboutCalls = Kind.startsWith('calls-') || Kind === 'gateway-handshakes';
    if (!isAboutCalls && !(Severity === 'critical' && proxyKinds.test(Kind))) continue;
    add(Service, Severity, finding);
    add(Source, 'warning', finding);
  }
  return worst;
}

const isWorse = (a: State, b: State) => compareStates(a, b) < 0;

/** Returns the state of a service, and its failing calls if they make it worse than its checks do. */
export function combine(ofChecks: State, calls?: FailingCalls): { state: State; calls?: FailingCalls } {
  return calls && isWorse(calls.state, ofChecks) ? { state: calls.state, calls } : { state: ofChecks };
}
