import { useEffect, useRef, useState } from 'react';
import { Interruption } from '../../api/ApiError';
import { refresh } from '../../live/queries';
import { apply } from '../store/apply';
import { Conflict } from '../store/requests';
import type { Step } from '../store/steps';
import { type LastChange, lastChange } from './lastChange';
import { useText } from './messages';

/** Applies steps with a progress bar. The stop button, or leaving the page, stops after the current transaction. */
export function useWork(perform: (steps: Step[]) => AsyncGenerator<Step[]>, onEnd: (yielded: Step[]) => void) {
  const t = useText();
  const [progress, setProgress] = useState<{ done: number; total: number }>();
  const [failures, setFailures] = useState(0);
  const stop = useRef<AbortController>(undefined);
  useEffect(() => () => stop.current?.abort(), []);

  async function run(steps: Step[]) {
    const total = steps.length;
    const finished: Step[] = [];
    stop.current = new AbortController();
    addEventListener('beforeunload', (event) => event.preventDefault(), { signal: stop.current.signal });
    setProgress({ done: 0, total });
    try {
      for await (const batch of perform(steps)) {
        finished.push(...batch);
        setProgress({ done: finished.length, total });
        if (stop.current.signal.aborted && finished.length < total)
          throw new Interruption(t.stopped(finished.length, total));
      }
    } catch (error) {
      setFailures(failures + 1);
      throw error instanceof Conflict
        ? new Interruption(`${t.stopped(finished.length, total)} ${t.changedMeanwhile} (${error.message})`)
        : error;
    } finally {
      stop.current.abort();
      setProgress(undefined);
      onEnd(finished);
      refresh();
    }
  }

  const bar = progress && (
    <div className="row">
      <progress className="grow" aria-label={t.progress} value={progress.done} max={progress.total} />
      <span className="small">{t.formatProgress(progress.done, progress.total)}</span>
      <button type="button" className="button small" onClick={() => stop.current?.abort()}>
        {t.stop}
      </button>
    </div>
  );
  return { run, bar, failures };
}

/** Like `useWork`, but records the changes of all attempts so that the user can undo them. */
export function useUndoableWork(dc: string, kind: LastChange['kind']) {
  const undo = useRef<Step[]>([]);
  const unconfirmed = useRef<Step[]>([]);
  return useWork(
    (steps) => apply(dc, steps, (batch) => unconfirmed.current.push(...batch)),
    (steps) => {
      const doubtful = unconfirmed.current.splice(0);
      undo.current = [...steps, ...doubtful, ...undo.current];
      if (steps.length + doubtful.length > 0)
        lastChange.set({ dc, kind: doubtful.length > 0 ? 'unconfirmed' : kind, undo: undo.current });
    },
  );
}
