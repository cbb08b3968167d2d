import { useRef, useState } from 'react';
import { Confirm } from '../../design/Confirm';
import { refresh } from '../../live/queries';
import { add, dismiss } from '../actions/operations';
import { applyBatch, isRejection } from '../store/apply';
import { type Content, type Entry, isSameContent } from '../store/entry';
import { readKey } from '../store/requests';
import { Diff } from './Diff';
import { useText } from './messages';

interface Props {
  dc: string;
  name: string;
  /** The entry on which the edit began; null for a new key. */
  base: Entry | null;
  content: Content;
  problem: string;
  /** Called when the edit is saved or discarded, with the entry that is now stored. */
  onDone: (stored: Entry | null) => void;
  /** After a conflict, the argument is the other version that the user has seen. */
  onClose: (theirs?: Entry) => void;
}

/**
 * Shows the diff of a save, and overwrites only the version shown. If the stored version has changed, the dialog shows
 * the conflict.
 */
export function SaveDialog({ dc, name, base, content, problem, onDone, onClose }: Props) {
  const t = useText();
  const [conflict, setConflict] = useState<{ theirs: Entry | null }>();
  const before = conflict ? conflict.theirs : base;
  const staysOpen = useRef(false);
  // The ID of the operation that records an attempt without a response.
  const unconfirmed = useRef<number>(undefined);

  async function save() {
    const step = [{ key: name, before, after: content }];
    const { undo } = await applyBatch(dc, [step], unconfirmed.current !== undefined).catch((error) => {
      if (!isRejection(error))
        unconfirmed.current ??= add({
          dc,
          kind: 'save',
          state: 'stopped',
          total: 1,
          remaining: [step],
          unconfirmed: 1,
        });
      throw error;
    });
    if (unconfirmed.current !== undefined) dismiss(unconfirmed.current);
    unconfirmed.current = undefined;
    if (undo.length > 0) {
      add({ dc, kind: 'save', undo });
      onDone(undo[0]?.[0]?.before ?? null);
      return refresh();
    }
    const theirs = await readKey(dc, name);
    // Another client has made the same change.
    if (theirs && isSameContent(theirs, content)) return onDone(theirs);
    setConflict({ theirs });
    staysOpen.current = true;
  }

  function close() {
    if (!staysOpen.current) onClose(conflict?.theirs ?? undefined);
    staysOpen.current = false;
  }

  return (
    // A new dialog for each conflict moves the focus away from the button, so that a second Enter overwrites nothing.
    <Confirm
      key={before?.index}
      title={conflict ? t.conflictTitle(name) : t.saveTitle(name)}
      action={conflict ? t.overwrite : problem ? t.saveAnyway : t.save}
      isWide
      isDestructive={Boolean(conflict || problem)}
      isDisabled={Boolean(conflict && !base)}
      onConfirm={save}
      onClose={close}
    >
      {conflict && (
        <div className="notice warning row" role="alert">
          <span className="grow">{!before ? t.conflictDeleted : base ? t.conflictChanged : t.conflictExists}</span>
          <button
            type="button"
            className="button small"
            onClick={() => {
              onDone(before);
              onClose();
            }}
          >
            {t.keepTheirs}
          </button>
        </div>
      )}
      {problem && <p className="notice critical">{problem}</p>}
      {before?.session && <p className="notice warning">{t.lockedAdvice}</p>}
      {conflict?.theirs && base && <Diff title={t.theirChange} before={base} after={conflict.theirs} />}
      <Diff title={t.yourChange} before={before} after={content} />
    </Confirm>
  );
}
