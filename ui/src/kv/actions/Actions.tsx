import { useState } from 'react';
import { formatError } from '../../api/ApiError';
import { download } from '../../design/download';
import { toast } from '../../design/Toasts';
import { writeExport } from '../store/exportFormat';
import { findGarbled, readAll } from '../store/requests';
import { pendingAction } from './ActionDialog';
import { useText } from './messages';

/** The buttons that act on keys and folders. The whole store can only be exported. */
export function Actions({ dc, names, onDone }: { dc: string; names: string[]; onDone?: () => void }) {
  const t = useText();
  const [isExporting, setExporting] = useState(false);

  async function exportAll() {
    setExporting(true);
    try {
      const entries = await readAll(dc, names);
      const parts = [dc, 'kv', ...(names.length === 1 ? names.join().split('/') : [])];
      download(`${parts.filter(Boolean).join('-')}.json`, new Blob([writeExport(entries)]));
      const garbled = (await findGarbled(dc, entries)).length;
      if (garbled > 0) toast(t.exportGarbled(garbled), 'critical');
      else toast(t.exported(entries.length));
    } catch (error) {
      toast(t.exportFailed(formatError(error)), 'critical');
    }
    setExporting(false);
  }

  return (
    <div className="row">
      <button type="button" className="button small" disabled={isExporting} onClick={exportAll}>
        {isExporting ? t.exporting : t.export}
      </button>
      {names[0] !== '' &&
        (['copy', 'move', 'delete'] as const).map((kind) => (
          <button
            key={kind}
            type="button"
            className={`button small ${kind === 'delete' ? 'danger' : ''}`}
            onClick={() => pendingAction.set({ kind, names, onDone })}
          >
            {kind === 'copy' ? t.copyTo : t[kind]}
          </button>
        ))}
    </div>
  );
}
