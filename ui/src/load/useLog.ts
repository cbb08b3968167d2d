import { useEffect, useState, useSyncExternalStore } from 'react';
import { request } from '../api/client';

export interface LogLine {
  id: number;
  text: string;
}

/** Older lines are dropped. */
const linesMax = 1000;
const retryMilliseconds = 2000;

let lastId = 0;

function watchVisibility(listener: () => void) {
  document.addEventListener('visibilitychange', listener);
  return () => document.removeEventListener('visibilitychange', listener);
}

/** The agent's log from now on, the newest line first. Like a blocking query, it holds no connection in a hidden tab. */
export function useLog(level: string) {
  const [log, setLog] = useState<{ data?: LogLine[]; error?: unknown }>({});
  const isHidden = useSyncExternalStore(watchVisibility, () => document.hidden);
  useEffect(() => {
    const stop = new AbortController();
    async function follow() {
      while (!stop.signal.aborted) {
        await readLines(level, stop.signal, (texts) => {
          const lines = texts.map((text) => ({ id: ++lastId, text })).reverse();
          setLog(({ data = [] }) => ({ data: [...lines, ...data].slice(0, linesMax) }));
        }).catch((error) => stop.signal.aborted || setLog(({ data }) => ({ data, error })));
        await new Promise((resolve) => setTimeout(resolve, retryMilliseconds));
      }
    }
    if (!isHidden) void follow();
    return () => stop.abort();
  }, [level, isHidden]);
  return log;
}

async function readLines(loglevel: string, signal: AbortSignal, add: (lines: string[]) => void) {
  const response = await request('GET', '/v1/agent/monitor', { query: { loglevel }, signal });
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  add([]);
  let partial = '';
  for (let chunk = await reader?.read(); chunk && !chunk.done; chunk = await reader?.read()) {
    const lines = (partial + chunk.value).split('\n');
    partial = lines.pop() ?? '';
    add(lines);
  }
}
