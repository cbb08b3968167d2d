import { useEffect, useState } from 'react';

/** The calls to one service in one second that had the same response. */
export interface Calls {
  second: number;
  service: string;
  status: number;
  count: number;
}

/** What the demo has measured since the last button was pressed. */
export interface Experiment {
  action: string;
  /** The time until the effect appeared, or null until then. */
  milliseconds: number | null;
  calls: number;
  failed: number;
  catalogCalls: number;
  canaryCalls: number;
}

export interface Demo {
  servers: { name: string; role: 'leader' | 'follower' | 'killed' }[];
  calls: Calls[];
  experiment: Experiment | null;
  broken: boolean;
  allowed: boolean;
  splitter: { Splits: { Weight: number; ServiceSubset?: string }[] } | null;
}

const pollMilliseconds = 500;

/** Polls the process of `praetor demo`. The result is null if that process does not respond. */
export function useDemo() {
  const [demo, setDemo] = useState<Demo | null>();
  useEffect(() => {
    let isWanted = true;
    async function poll() {
      while (isWanted) {
        if (!document.hidden)
          await read().then(
            (state) => state && setDemo(state),
            () => setDemo(null),
          );
        await new Promise((resolve) => setTimeout(resolve, pollMilliseconds));
      }
    }
    void poll();
    return () => {
      isWanted = false;
    };
  }, []);
  return demo;
}

/** A request to the cluster can fail during an election. The previous state then stays on the screen. */
async function read(): Promise<Demo | undefined> {
  const response = await fetch('/demo/state');
  return response.ok ? response.json() : undefined;
}

/** Runs one action at a time, because a write would fail if the next button killed the leader meanwhile. */
export async function press(action: string) {
  const response = await navigator.locks.request('demo', () => fetch(`/demo/${action}`, { method: 'PUT' }));
  if (!response.ok) throw new Error(await response.text());
}
