import { useState } from 'react';
import { Confirm } from '../design/Confirm';
import { toast } from '../design/Toasts';
import { useText } from './messages';
import { transferSnapshot } from './transfer';

export function RestoreDialog({ dc, onClose }: { dc: string; onClose: () => void }) {
  const t = useText();
  const [file, setFile] = useState<File>();
  const [bytesSent, setBytesSent] = useState<number>();

  async function restore() {
    await transferSnapshot({ dc }, file, setBytesSent).finally(() => setBytesSent(undefined));
    toast(t.restored(dc));
  }

  return (
    <Confirm
      title={t.restoreTitle(dc)}
      action={t.restore}
      word={dc}
      isDestructive
      isDisabled={!file}
      onConfirm={restore}
      onClose={onClose}
    >
      <p className="notice critical">{t.restoreEffect(dc)}</p>
      <label className="field">
        {t.file}
        <input type="file" onChange={(event) => setFile(event.target.files?.[0])} />
      </label>
      {bytesSent !== undefined && <progress aria-label={t.upload} value={bytesSent} max={file?.size} />}
    </Confirm>
  );
}
