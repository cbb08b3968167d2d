import { useEffect, useState } from 'react';
import { requestJson } from '../api/client';
import { useText } from './messages';

const tones = { asking: '', reachable: 'passing', noLeader: 'critical', unreachable: 'critical' };

type State = keyof typeof tones;

/** Short, because a datacenter that does not answer holds one of the browser's six connections that long. */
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

/** Asks one datacenter after another for its leader. Not by `useLive`: here a failure is an answer, and the page is not out of date. */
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
