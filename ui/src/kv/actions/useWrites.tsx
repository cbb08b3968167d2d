import { useMemo, useState } from 'react';
import { type Entry, isSameContent, type NamedContent } from '../store/entry';
import { readKeys } from '../store/requests';
import { type Step, toDeletion } from '../store/steps';
import { useKeys } from '../useKeys';
import { KeySample } from './KeySample';
import { useText } from './messages';

export interface Write extends NamedContent {
  /** Deleted in the same transaction. */
  movedFrom?: Entry;
}

/** Previews the keys to write, and plans the steps. Existing keys are skipped unless the user chooses to replace. */
export function useWrites(dc: string, writes: Write[]) {
  const t = useText();
  const { keys } = useKeys(dc);
  const present = useMemo(() => new Set(keys), [keys]);
  const fresh = useMemo(() => writes.filter(({ key }) => !present.has(key)), [writes, present]);
  const [isReplacing, setReplacing] = useState(false);
  const chosen = isReplacing ? writes : fresh;

  async function plan(): Promise<Step[]> {
    const replaced = await readKeys(
      dc,
      chosen.map(({ key }) => key).filter((key) => present.has(key)),
    );
    const byKey = new Map(replaced.map((entry) => [entry.key, entry]));
    return chosen.flatMap(({ key, movedFrom, ...after }) => {
      const change = { key, before: byKey.get(key) ?? null, after };
      if (movedFrom) return [[change, toDeletion(movedFrom)]];
      return change.before && isSameContent(change.before, after) ? [] : [[change]];
    });
  }

  const preview = (
    <>
      <KeySample entries={chosen} />
      {fresh.length < writes.length && (
        <label className="notice warning row">
          <input type="checkbox" checked={isReplacing} onChange={(event) => setReplacing(event.target.checked)} />
          <span className="grow">{t.replace(writes.length - fresh.length)}</span>
        </label>
      )}
    </>
  );
  return { count: chosen.length, preview, plan };
}
