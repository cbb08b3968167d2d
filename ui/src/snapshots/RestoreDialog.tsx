import { useState } from 'react';
import { classifyFailure, Interruption } from '../api/ApiError';
import { Confirm } from '../design/Confirm';
import { download } from '../design/download';
import { toast } from '../design/Toasts';
import { ActionError } from '../live/ActionError';
import { Comparison } from './Comparison';
import { type Contents, inspect } from './inspect';
import { useText } from './messages';
import { snapshotName, transferSnapshot } from './transfer';

/** Both `contents` and `error` are absent while the file is being read. */
interface Choice {
  file: File;
  contents?: { present: Contents; file: Contents };
  error?: unknown;
}

export function RestoreDialog({ dc, onClose }: { dc: string; onClose: () => void }) {
  const t = useText();
  const [choice, setChoice] = useState<Choice>();
  const [bytesSent, setBytesSent] = useState<number>();

  async function choose(file: File | undefined) {
    setChoice(file && { file });
    if (!file) return;
    const result = await compare(dc, file, t.unreadable).then(
      (contents) => ({ contents }),
      (error) => ({ error }),
    );
    setChoice((latest) => (latest?.file === file ? { file, ...result } : latest));
  }

  async function restore() {
    // Take a new snapshot, because the one used for the comparison lacks writes made while the dialog was open.
    download(snapshotName(`${dc}-before-restore`), await transferSnapshot({ dc }));
    try {
      await transferSnapshot({ dc }, choice?.file, setBytesSent);
    } catch (error) {
      if (classifyFailure(error) !== 'disconnected') throw error;
      void choose(choice?.file);
      throw new Interruption(t.unconfirmed(dc), { cause: error });
    } finally {
      setBytesSent(undefined);
    }
    toast(t.restored(dc));
  }

  return (
    <Confirm
      title={t.restoreTitle(dc)}
      action={t.restore}
      word={dc}
      input={choice?.file}
      isDestructive
      isDisabled={!choice?.contents}
      onConfirm={restore}
      onClose={onClose}
    >
      <p>{t.restoreEffect(dc)}</p>
      <label className="field">
        {t.file}
        <input type="file" onChange={(event) => choose(event.target.files?.[0])} />
      </label>
      {choice?.contents && <Comparison dc={dc} {...choice.contents} />}
      {choice &&
        !choice.contents &&
        (choice.error ? <ActionError error={choice.error} /> : <progress aria-label={t.comparing} />)}
      {bytesSent !== undefined && <progress aria-label={t.upload} value={bytesSent} max={choice?.file.size} />}
    </Confirm>
  );
}

async function compare(dc: string, chosen: File, unreadable: string) {
  const file = await inspect(chosen).catch((cause) => Promise.reject(new Interruption(unreadable, { cause })));
  return { file, present: await inspect(await transferSnapshot({ dc })) };
}
