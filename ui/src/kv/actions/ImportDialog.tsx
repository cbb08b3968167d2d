import { useMemo, useState } from 'react';
import { formatError } from '../../api/ApiError';
import { Confirm } from '../../design/Confirm';
import { formatBytes } from '../../i18n/format';
import { NameField } from '../NameField';
import type { NamedContent } from '../store/entry';
import { readExport } from '../store/exportFormat';
import { asFolder, fitsInPath } from '../store/names';
import { useText } from './messages';
import { begin } from './operations';
import { useWrites } from './useWrites';

/** An import keeps several copies of the file in memory. Use the CLI for larger files. */
const fileBytesMax = 128 * 1024 ** 2;

export function ImportDialog({ dc, folder, onClose }: { dc: string; folder: string; onClose: () => void }) {
  const t = useText();
  const [entries, setEntries] = useState<NamedContent[]>([]);
  const [fault, setFault] = useState('');
  const [expired, setExpired] = useState(0);
  const [typed, setTyped] = useState<string>();
  // An export contains full key names, so an export of this folder needs no prefix.
  const isOfFolder = entries.length > 0 && entries.every(({ key }) => key.startsWith(folder));
  const prefix = typed?.trim() ?? (isOfFolder ? '' : folder);
  const writes = useMemo(
    () => entries.map((entry) => ({ ...entry, key: asFolder(prefix) + entry.key })),
    [entries, prefix],
  );
  const { count, preview, plan } = useWrites(dc, writes);

  async function read(file: File | undefined) {
    setEntries([]);
    setFault('');
    setExpired(0);
    if (!file) return;
    if (file.size > fileBytesMax) return setFault(t.fileTooLarge(formatBytes(fileBytesMax)));
    try {
      const found = readExport(new TextDecoder('utf-8', { fatal: true }).decode(await file.arrayBuffer()));
      const current = found.filter(({ expiresAt }) => !expiresAt || Date.parse(expiresAt) > Date.now());
      setEntries(current);
      setExpired(found.length - current.length);
    } catch (error) {
      setFault(t.noExport(formatError(error)));
    }
  }

  return (
    <Confirm
      title={t.importTitle(dc)}
      action={`${t.import} ${t.keyCount(count)}`}
      isDisabled={count === 0 || !fitsInPath(prefix)}
      onConfirm={async () => void begin(dc, 'import', await plan())}
      onClose={onClose}
    >
      <label className="field">
        {t.file}
        <input type="file" onChange={(event) => read(event.target.files?.[0])} />
      </label>
      {fault && (
        <p className="notice critical" role="alert">
          {fault}
        </p>
      )}
      <NameField label={t.prefix} value={typed ?? prefix} onChange={setTyped} />
      {expired > 0 && <p className="notice warning">{t.expired(expired)}</p>}
      {preview}
    </Confirm>
  );
}
