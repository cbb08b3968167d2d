import { Download, Undo2, X } from 'lucide-react';
import { useState } from 'react';
import { Confirm } from '../../design/Confirm';
import { download } from '../../design/download';
import { toast } from '../../design/Toasts';
import { ActionError } from '../../live/ActionError';
import { useStore } from '../../state/store';
import { writeExport } from '../store/exportFormat';
import type { Step } from '../store/steps';
import { useText } from './messages';
import {
  dismiss,
  isActive,
  listOldValues,
  listUndo,
  type Operation,
  operations,
  resume,
  stop,
  undo,
} from './operations';

const isIncomplete = (it: Operation) => it.state !== 'finished' || it.skipped.length + it.tooLarge.length > 0;

/** Every page shows the operations that still run or have left keys out. With `showsAll`, the others appear too. */
export function OperationBars({ dc, showsAll }: { dc: string; showsAll: boolean }) {
  const t = useText();
  const all = useStore(operations);
  const own = showsAll ? all.filter((it) => it.dc === dc) : [];
  const shown = all.filter((it) => isIncomplete(it) || it === own[0]);
  const earlier = own.filter((it) => !shown.includes(it));
  const toBar = (it: Operation) => <Bar key={it.id} operation={it} shownDc={dc} />;
  return (
    shown.length > 0 && (
      <div className="stack tight access-notice">
        {shown.map(toBar)}
        {earlier.length > 0 && (
          <details>
            <summary className="muted small">{t.earlier(earlier.length)}</summary>
            <div className="stack tight">{earlier.map(toBar)}</div>
          </details>
        )}
      </div>
    )
  );
}

function Bar({ operation, shownDc }: { operation: Operation; shownDc: string }) {
  const t = useText();
  const { id, dc, total, remaining, skipped, tooLarge, error } = operation;
  if (isActive(operation))
    return (
      <div className="notice accent row">
        <span>{operation.isUndoing ? t.undo : t[operation.kind]}</span>
        <progress className="grow" aria-label={t.progress} value={total - remaining.length} max={total} />
        <span className="small">{t.formatProgress(total - remaining.length, total)}</span>
        <button
          type="button"
          className="button small"
          disabled={operation.state === 'stopping'}
          onClick={() => stop(id)}
        >
          {t.stop}
        </button>
      </div>
    );
  return (
    <div className="stack tight">
      <div className={`notice row ${isIncomplete(operation) ? 'warning' : 'accent'}`}>
        <span className="grow" role="status">
          {dc !== shownDc && `${dc}: `}
          {summarize(operation, t)}
        </span>
        <Buttons operation={operation} />
      </div>
      <LeftOut steps={skipped} title={t.skipped(skipped.length)} />
      <LeftOut steps={tooLarge} title={t.tooLarge(tooLarge.length)} />
      {error !== undefined && <ActionError error={error} />}
    </div>
  );
}

function summarize(operation: Operation, t: ReturnType<typeof useText>) {
  const { kind, total, remaining, unconfirmed, isUndoing } = operation;
  const name = (steps: Step[]) => (steps.length === 1 ? (steps[0]?.[0]?.key ?? '') : t.keyCount(steps.length));
  if (unconfirmed > 0 && remaining.length > 0) return t.unconfirmedDone(name(remaining.slice(0, unconfirmed)));
  if (remaining.length > 0) return t.stopped(total - remaining.length, total);
  if (isUndoing) return t.partlyUndone(total - listUndo(operation).length, total);
  return operation.undo.length > 0 ? t[`${kind}Done`](name(operation.undo)) : t.nothingChanged;
}

function Buttons({ operation }: { operation: Operation }) {
  const t = useText();
  const [isAsking, setAsking] = useState(false);
  const { id, dc, kind, remaining, isUndoing } = operation;
  const canUndo = listUndo(operation).length > 0;
  const oldValues = listOldValues(operation);
  return (
    <>
      {remaining.length > 0 && !isUndoing && kind !== 'save' && (
        <button type="button" className="button small" onClick={() => resume(id)}>
          {t.resume}
        </button>
      )}
      {canUndo && (
        <button type="button" className="button small" onClick={async () => (await undo(operation)) && toast(t.undone)}>
          <Undo2 />
          {t.undo}
        </button>
      )}
      {oldValues.length > 0 && (
        <button
          type="button"
          className="button small"
          onClick={() => download(`${dc}-kv-before-${kind}.json`, new Blob([writeExport(oldValues)]))}
        >
          <Download />
          {t.downloadOld}
        </button>
      )}
      <button
        type="button"
        className="icon-button"
        aria-label={t.dismiss}
        onClick={() => (canUndo ? setAsking(true) : dismiss(id))}
      >
        <X />
      </button>
      {isAsking && (
        <Confirm
          title={t.dismissTitle}
          action={t.dismiss}
          isDestructive
          onConfirm={async () => dismiss(id)}
          onClose={() => setAsking(false)}
        >
          <p>{t.dismissAdvice}</p>
        </Confirm>
      )}
    </>
  );
}

/** A step names the source of a move last. */
function LeftOut({ steps, title }: { steps: Step[]; title: string }) {
  return (
    steps.length > 0 && (
      <div className="notice warning stack tight" role="alert">
        {title}
        <textarea
          className="mono"
          aria-label={title}
          readOnly
          rows={Math.min(steps.length, 5)}
          value={steps.map((step) => step.at(-1)?.key).join('\n')}
        />
      </div>
    )
  );
}
