import '../../kv/editor/editor.css';
import type { ReactNode } from 'react';
import { Interruption } from '../../api/ApiError';
import { request } from '../../api/client';
import { formatVersion, useOverwriteGuard } from '../../conflicts/useOverwriteGuard';
import { Confirm } from '../../design/Confirm';
import { toast } from '../../design/Toasts';
import { Diff } from '../../kv/editor/Diff';
import { encodeText } from '../../kv/store/bytes';
import { refresh } from '../../live/queries';
import { type ConfigEntry, nameOfEntry, readEntry, textOfEntry } from './entry';
import { useText } from './messages';

interface Props {
  dc: string;
  /** The config entry before the edit, or null for a new entry. */
  before: ConfigEntry | null;
  after: ConfigEntry;
  /** Replaces the texts for saving. */
  labels?: { title: string; action: string; changes: string };
  onSaved: () => void;
  onClose: () => void;
  /** Shown next to the buttons, where a warning stays visible in a dialog that scrolls. */
  children?: ReactNode;
}

const contentOfEntry = (entry: ConfigEntry) => ({ value: encodeText(textOfEntry(entry)), flags: '0' });

/** Shows the diff, and writes with check-and-set. Changing the kind or the name creates a new config entry. */
export function SaveEntry({ dc, before, after, labels, onSaved, onClose, children }: Props) {
  const t = useText();
  const guard = useOverwriteGuard();
  // A template for a new config entry has no index.
  const replaced = before?.ModifyIndex && before.Kind === after.Kind && before.Name === after.Name ? before : null;
  async function save() {
    const stored = after.Kind && nameOfEntry(after) ? await readEntry(dc, `${after.Kind}/${nameOfEntry(after)}`) : null;
    const base = stored && stored.ModifyIndex === replaced?.ModifyIndex ? stored : replaced;
    guard.check({ base: formatVersion(base), theirs: formatVersion(stored), mine: formatVersion(after) });
    const query = { dc, cas: stored?.ModifyIndex ?? 0 };
    const response = await request('PUT', '/v1/config', { query, body: textOfEntry(after) });
    if (!(await response.json())) throw new Interruption(t.conflict);
    const warning = response.headers.get('X-Praetor-Warning');
    if (warning) toast(warning, 'critical');
    refresh();
    onSaved();
  }
  return (
    <Confirm
      title={labels?.title ?? t.saveTitle(`${after.Kind}/${nameOfEntry(after)}`)}
      action={labels?.action ?? t.save}
      isWide
      onConfirm={save}
      onClose={onClose}
    >
      {guard.notice ?? (
        <Diff
          title={labels?.changes ?? t.changes}
          before={replaced && contentOfEntry(replaced)}
          after={contentOfEntry(after)}
        />
      )}
      {children}
    </Confirm>
  );
}
