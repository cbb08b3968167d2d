import { useEffect, useState } from 'react';
import { requestJson } from '../api/client';
import { useText } from './messages';

const tones = { asking: '', reachable: 'passing', noLeader: 'critical', unreachable: 'critical' };

type State = keyof typeof tones;

/**
 * The timeout is short, because a request to an unresponsive datacenter occupies one of the browser's six connections.
 */
const timeoutMilliseconds = 4000;
const intervalMilliseconds = 5000;

export function Reachability({ dc }: { dc: string }) {
  const t = useText();
  const state = useReachability([dc]).get(dc) ?? 'asking';
  return (
    <span className={`badge ${tones[state]}`} aria-busy={state === 'asking'}>
      {t[state]}
    </span>
  );
}

/**
 * Requests the leader of each datacenter in turn. It does not use `useLive`, because a failure is a valid result here
 * and must not mark the page as outdated.
 */
export function useReachability(datacenters: string[]): Map<string, State | undefined> {
  const [states, setStates] = useState(new Map<string, State>());
  const names = JSON.stringify(datacenters);
  useEffect(() => {
    let isWanted = true;
    async function askAll() {
      for (const dc of JSON.parse(names)) {
        if (!isWanted || document.hidden) break;
        const state = await ask(dc);
        setStates((known) => new Map(known).set(dc, state));
      }
      if (isWanted) setTimeout(askAll, intervalMilliseconds);
    }
    void askAll();
    return () => {
      isWanted = false;
    };
  }, [names]);
  return new Map(datacenters.map((dc) => [dc, states.get(dc)]));
}

const ask = (dc: string): Promise<State> =>
  requestJson<string>('GET', '/v1/status/leader', {
    query: { dc, stale: true },
    signal: AbortSignal.timeout(timeoutMilliseconds),
  }).then(
    (leader) => (leader ? 'reachable' : 'noLeader'),
    () => 'unreachable',
  );
