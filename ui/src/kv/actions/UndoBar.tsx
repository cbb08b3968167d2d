import { Undo2, X } from 'lucide-react';
import { useMemo, useState } from 'react';
import { toast } from '../../design/Toasts';
import { ActionError } from '../../live/ActionError';
import { useStore } from '../../state/store';
import { revert } from '../store/apply';
import { lastChange } from './lastChange';
import { useText } from './messages';
import { useWork } from './useWork';

/** Shows the last change with an undo button. The undo fails if another client has since changed the same keys. */
export function UndoBar({ dc }: { dc: string }) {
  const t = useText();
  const change = useStore(lastChange);
  const [failure, setFailure] = useState<{ error: unknown; change: unknown }>();
  const work = useWork(
    (steps) => revert(dc, steps),
    ({ length }) => {
      if (change && lastChange.get() === change) lastChange.set({ ...change, undo: change.undo.slice(length) });
    },
  );
  // A retried key has one step for each attempt.
  const count = useMemo(() => new Set(change?.undo.map((step) => step[0]?.key)).size, [change]);
  const first = change?.undo[0]?.[0];
  if (change?.dc !== dc || !first) return null;

  const undo = () =>
    work.run(change.undo).then(
      () => toast(t.undone),
      (error) => setFailure({ error, change: lastChange.get() }),
    );
  return (
    <div className="stack tight">
      <div className="notice accent row kv-undo">
        <span className="grow" role="status">
          {t[`${change.kind}Done`](count === 1 ? first.key : t.keyCount(count))}
        </span>
        <button type="button" className="button small" disabled={Boolean(work.bar)} onClick={undo}>
          <Undo2 />
          {t.undo}
        </button>
        <button type="button" className="icon-button" aria-label={t.dismiss} onClick={() => lastChange.set(undefined)}>
          <X />
        </button>
      </div>
      {work.bar}
      {failure?.change === change && <ActionError error={failure.error} />}
    </div>
  );
}
