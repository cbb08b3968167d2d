import { RefreshCw } from 'lucide-react';
import { useState } from 'react';
import { request } from '../../api/client';
import { Confirm } from '../../design/Confirm';
import { toast } from '../../design/Toasts';
import { useText } from './messages';

/** Replaces the root certificate that was active when the dialog opened. The servers explain why if they cannot. */
export function RotateButton({ dc, activeRoot }: { dc: string; activeRoot: string }) {
  const t = useText();
  const [root, setRoot] = useState<string>();
  async function rotate() {
    await request('PUT', '/v1/praetor/ca/rotate', { query: { dc, root } });
    toast(t.rotated);
  }
  return (
    <>
      <button type="button" className="button" onClick={() => setRoot(activeRoot)}>
        <RefreshCw />
        {t.rotate}
      </button>
      {root && (
        <Confirm title={t.rotateTitle(dc)} action={t.rotate} onConfirm={rotate} onClose={() => setRoot(undefined)}>
          <p>{t.rotateAdvice}</p>
          <p className="muted">{t.rotateLimits}</p>
        </Confirm>
      )}
    </>
  );
}
