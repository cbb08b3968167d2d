import { Download, Upload } from 'lucide-react';
import { useRef } from 'react';
import { download } from '../../design/download';
import { toast } from '../../design/Toasts';
import { formatBytes } from '../../i18n/format';
import { decodeBase64, encodeBase64 } from '../store/bytes';
import { extractLastPart } from '../store/names';
import { useText } from './messages';

/** Sixteen times the default of `limits.kv_max_value_size`. The agent applies its own limit. */
const fileBytesMax = 8 * 1024 ** 2;

/** Buttons that download a value as a file and load a value from a file. */
export function ValueFile({
  name,
  value,
  onChange,
}: {
  name: string;
  value: string;
  /** Absent for a value that cannot be changed. */
  onChange?: (value: string) => void;
}) {
  const t = useText();
  const input = useRef<HTMLInputElement>(null);
  async function read(chooser: HTMLInputElement) {
    const file = chooser.files?.[0];
    if (file && file.size > fileBytesMax) toast(t.fileTooLarge(formatBytes(fileBytesMax)), 'critical');
    else if (file) onChange?.(encodeBase64(new Uint8Array(await file.arrayBuffer())));
    chooser.value = '';
  }
  return (
    <div className="row">
      <button
        type="button"
        className="icon-button"
        title={t.download}
        aria-label={t.download}
        onClick={() =>
          download(extractLastPart(name), new Blob([decodeBase64(value)], { type: 'application/octet-stream' }))
        }
      >
        <Download />
      </button>
      {onChange && (
        <button
          type="button"
          className="icon-button"
          title={t.upload}
          aria-label={t.upload}
          onClick={() => input.current?.click()}
        >
          <Upload />
        </button>
      )}
      <input ref={input} type="file" hidden onChange={(event) => read(event.target)} />
    </div>
  );
}
