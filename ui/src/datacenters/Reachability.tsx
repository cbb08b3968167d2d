import { useEffect, useState } from 'react';
import { requestJson } from '../api/client';
import { useText } from './messages';

const tones = { asking: '', reachable: 'passing', noLeader: 'warning', unreachable: 'critical' };

/** Short, because each datacenter that does not answer holds one of the browser's six connections that long. */
const timeoutMilliseconds = 4000;
const intervalMilliseconds = 5000;

/** Asks a datacenter for its leader. It does not use `useLive`: here a failure is an answer, and the page is not out of date. */
export function Reachability({ dc }: { dc: string }) {
  const t = useText();
  const [state, setState] = useState<keyof typeof tones>('asking');
  useEffect(() => {
    function ask() {
      if (document.hidden) return;
      requestJson<string>('GET', '/v1/status/leader', {
        query: { dc, stale: true },
        signal: AbortSignal.timeout(timeoutMilliseconds),
      }).then(
        (leader) => setState(leader ? 'reachable' : 'noLeader'),
        () => setState('unreachable'),
      );
    }
    ask();
    const timer = setInterval(ask, intervalMilliseconds);
    return () => clearInterval(timer);
  }, [dc]);
  return (
    <span className={`badge ${tones[state]}`} aria-busy={state === 'asking'}>
      {t[state]}
    </span>
  );
}
