import '../kv/editor/editor.css';
import { useState } from 'react';
import { Interruption } from '../api/ApiError';
import { Diff } from '../kv/editor/Diff';
import { encodeText } from '../kv/store/bytes';
import { useText } from './messages';

/** An object as text for a comparison, or null if it does not exist. */
type Version = string | null;

interface Conflict {
  base: Version;
  theirs: Version;
  mine: Version;
  isAccepted: boolean;
}

const toContent = (version: Version) => ({ value: encodeText(version ?? ''), flags: '0' });

/** Formats an object without the fields that the servers compute, and without its secret. */
export const formatVersion = (value: object | null | undefined): Version =>
  value
    ? `${JSON.stringify({ ...value, CreateIndex: undefined, ModifyIndex: undefined, Hash: undefined, SecretID: undefined }, null, 2).replaceAll('\\n', '\n')}\n`
    : null;

/**
 * Keeps a form from replacing what its user has not seen. Read the object directly before the write, and pass it to
 * `check`. After a conflict, `notice` shows both versions, and the user can accept to replace that version of theirs.
 * An existing object is never replaced by the form for a new one.
 */
export function useOverwriteGuard() {
  const t = useText();
  const [conflict, setConflict] = useState<Conflict>();

  /** `base` is the version on which the edit began. Throws unless the write may follow. */
  function check(versions: Omit<Conflict, 'isAccepted'>) {
    const { base, theirs, mine } = versions;
    const isAccepted = conflict?.isAccepted && conflict.theirs === theirs;
    if (theirs === base || theirs === mine || isAccepted) return setConflict(undefined);
    setConflict({ ...versions, isAccepted: false });
    if (base === null) throw new Interruption(t.exists);
    throw new Interruption(theirs === null ? t.deleted : t.changed);
  }

  const notice = conflict && (
    <>
      {conflict.theirs !== null && (
        <Diff
          title={conflict.base === null ? t.existing : t.theirChange}
          before={conflict.base === null ? null : toContent(conflict.base)}
          after={toContent(conflict.theirs)}
        />
      )}
      {conflict.base !== null && (
        <>
          <Diff title={t.yourChange} before={toContent(conflict.theirs)} after={toContent(conflict.mine)} />
          <label className="notice warning row">
            <input
              type="checkbox"
              checked={conflict.isAccepted}
              onChange={(event) => setConflict({ ...conflict, isAccepted: event.target.checked })}
            />
            <span className="grow">{t.accept}</span>
          </label>
        </>
      )}
    </>
  );
  return { check, notice, reset: () => setConflict(undefined) };
}
