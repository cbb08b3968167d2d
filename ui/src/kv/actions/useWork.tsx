import { useEffect, useRef, useState } from 'react';
import { Interruption } from '../../api/ApiError';
import { refresh } from '../../live/queries';
import { apply } from '../store/apply';
import { Conflict } from '../store/requests';
import type { Step } from '../store/steps';
import { type LastChange, lastChange } from './lastChange';
import { useText } from './messages';

/** Applies many steps with a progress bar and a button that stops after the current transaction. Leaving the page stops too. */
export function useWork(dc: string, onApplied: (undo: Step[]) => void) {
  const t = useText();
  const [progress, setProgress] = useState<{ done: number; total: number }>();
  const [failures, setFailures] = useState(0);
  const stop = useRef<AbortController>(undefined);
  useEffect(() => () => stop.current?.abort(), []);

  async function run(steps: Step[]) {
    const total = steps.length;
    const undo: Step[] = [];
    stop.current = new AbortController();
    addEventListener('beforeunload', (event) => event.preventDefault(), { signal: stop.current.signal });
    setProgress({ done: 0, total });
    try {
      for await (const batch of apply(dc, steps)) {
        undo.push(...batch);
        setProgress({ done: undo.length, total });
        if (stop.current.signal.aborted && undo.length < total) throw new Interruption(t.stopped(undo.length, total));
      }
    } catch (error) {
      setFailures(failures + 1);
      throw error instanceof Conflict
        ? new Interruption(`${t.stopped(undo.length, total)} ${t.changedMeanwhile} (${error.message})`)
        : error;
    } finally {
      stop.current.abort();
      setProgress(undefined);
      if (undo.length > 0) onApplied(undo);
      refresh();
    }
  }

  const bar = progress && (
    <div className="row">
      <progress className="grow" aria-label={t.progress} value={progress.done} max={progress.total} />
      <span className="small">{t.doneOf(progress.done, progress.total)}</span>
      <button type="button" className="button small" onClick={() => stop.current?.abort()}>
        {t.stop}
      </button>
    </div>
  );
  return { run, bar, failures };
}

/** The same, and what all attempts have applied can be undone afterwards. */
export function useUndoableWork(dc: string, kind: LastChange['kind']) {
  const undo = useRef<Step[]>([]);
  return useWork(dc, (steps) => {
    undo.current = [...steps, ...undo.current];
    lastChange.set({ dc, kind, undo: undo.current });
  });
}
