import { useCallback } from 'react';
import { Dialog } from '../design/Dialog';
import { toast } from '../design/Toasts';
import { SaveDialog } from '../kv/editor/SaveDialog';
import { decodeText } from '../kv/store/bytes';
import { type Content, type Entry, isSameContent } from '../kv/store/entry';
import { readKey } from '../kv/store/requests';
import { Failed, Loading } from '../live/Loaded';
import { useResponse } from '../live/useResponse';
import { readEntry } from '../mesh/entries/entry';
import { SaveEntry } from '../mesh/entries/SaveEntry';
import { useText } from './messages';

interface Props {
  dc: string;
  name: string;
  content: Content;
  onClose: () => void;
}

/** Restores a key through the editor's save dialog, which shows a diff and overwrites only the version shown. */
export function RestoreKey(props: Props) {
  const t = useText();
  const { dc, name, onClose } = props;
  const { data, error } = useResponse(useCallback(() => readKey(dc, name), [dc, name]));
  if (data === undefined) return <Waiting name={name} error={error} onClose={onClose} />;
  function finish(stored: Entry | null) {
    if (stored && isSameContent(stored, props.content)) toast(t.restoredDone(name));
    onClose();
  }
  return <SaveDialog {...props} base={data} problem="" onDone={finish} />;
}

/** Restores a config entry through the editor's save dialog, which overwrites only the version shown. */
export function RestoreEntry({ dc, name, content, onClose }: Props) {
  const t = useText();
  const { data, error } = useResponse(useCallback(() => readEntry(dc, name), [dc, name]));
  if (data === undefined) return <Waiting name={name} error={error} onClose={onClose} />;
  return (
    <SaveEntry
      dc={dc}
      before={data}
      after={JSON.parse(decodeText(content.value) ?? '')}
      labels={{ title: t.restoreTitle(name), action: t.restore, changes: t.fromPresent }}
      onSaved={() => toast(t.restoredDone(name))}
      onClose={onClose}
    />
  );
}

function Waiting({ name, error, onClose }: Pick<Props, 'name' | 'onClose'> & { error: unknown }) {
  return (
    <Dialog title={useText().restoreTitle(name)} isWide onClose={onClose}>
      {error ? <Failed error={error} /> : <Loading />}
    </Dialog>
  );
}
