import { Download, Upload } from 'lucide-react';
import { useState } from 'react';
import { Card } from '../design/Card';
import { download } from '../design/download';
import { toast } from '../design/Toasts';
import { formatBytes } from '../i18n/format';
import { ActionError } from '../live/ActionError';
import { useLeader } from '../live/Connection';
import { LastBackup } from './LastBackup';
import { useText } from './messages';
import { RestoreDialog } from './RestoreDialog';
import { snapshotName, transferSnapshot } from './transfer';

export function Snapshots({ dc }: { dc: string }) {
  const t = useText();
  const stale = useLeader(dc).data === '';
  const [bytesSaved, setBytesSaved] = useState<number>();
  const [error, setError] = useState<unknown>();
  const [isRestoring, setRestoring] = useState(false);

  async function save() {
    const name = snapshotName(dc);
    setError(undefined);
    setBytesSaved(0);
    try {
      const snapshot = await transferSnapshot({ dc, stale }, undefined, setBytesSaved);
      download(name, snapshot);
      toast(t.saved(name, formatBytes(snapshot.size)));
    } catch (failure) {
      setError(failure);
    }
    setBytesSaved(undefined);
  }

  return (
    <Card title={t.title}>
      <div className="padded stack">
        <p className="muted">
          {t.explanation(dc)} {stale && t.stale}
        </p>
        <LastBackup dc={dc} />
        {error !== undefined && <ActionError error={error} />}
        <div className="row">
          <button type="button" className="button" disabled={bytesSaved !== undefined} onClick={save}>
            <Download />
            {bytesSaved === undefined ? t.save : t.saving(formatBytes(bytesSaved))}
          </button>
          <button type="button" className="button danger" onClick={() => setRestoring(true)}>
            <Upload />
            {t.restore}
          </button>
        </div>
      </div>
      {isRestoring && <RestoreDialog dc={dc} onClose={() => setRestoring(false)} />}
    </Card>
  );
}
