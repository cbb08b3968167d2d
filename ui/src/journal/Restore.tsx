import { useCallback } from 'react';
import { Interruption } from '../api/ApiError';
import { request, requestJson } from '../api/client';
import { Confirm } from '../design/Confirm';
import { Dialog } from '../design/Dialog';
import { Diff } from '../kv/editor/Diff';
import { SaveDialog } from '../kv/editor/SaveDialog';
import { decodeText } from '../kv/store/bytes';
import type { Content } from '../kv/store/entry';
import { encodeName } from '../kv/store/names';
import { readKey } from '../kv/store/requests';
import { Failed, Loaded, Loading } from '../live/Loaded';
import { refresh } from '../live/queries';
import { useResponse } from '../live/useResponse';
import { contentOfEntry } from './journal';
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
  if (data !== undefined) return <SaveDialog {...props} base={data} problem="" onDone={onClose} />;
  return (
    <Dialog title={t.restoreTitle(name)} isWide onClose={onClose}>
      {error ? <Failed error={error} /> : <Loading />}
    </Dialog>
  );
}

/** Restores a config entry with check-and-set, so that only the version shown is overwritten. */
export function RestoreEntry({ dc, name, content, onClose }: Props) {
  const t = useText();
  const present = useResponse(useCallback(() => readEntry(dc, name), [dc, name]));
  async function restore() {
    const options = { query: { dc, cas: present.data?.index }, body: decodeText(content.value) };
    if (!(await requestJson<boolean>('PUT', '/v1/config', options))) throw new Interruption(t.changedMeanwhile);
    refresh();
  }
  return (
    <Confirm
      title={t.restoreTitle(name)}
      action={t.restore}
      isWide
      isDisabled={!present.data}
      onConfirm={restore}
      onClose={onClose}
    >
      <Loaded live={present}>{(entry) => <Diff title={t.fromPresent} before={entry.content} after={content} />}</Loaded>
    </Confirm>
  );
}

async function readEntry(dc: string, name: string): Promise<{ index: number; content: Content | null }> {
  const response = await request('GET', `/v1/config/${encodeName(name)}`, { query: { dc }, accept: [404] });
  const json = await response.text();
  return response.ok
    ? { index: JSON.parse(json).ModifyIndex, content: contentOfEntry(json) }
    : { index: 0, content: null };
}
