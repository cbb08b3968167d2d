import { request } from '../api/client';
import { Confirm } from '../design/Confirm';
import { refresh } from '../live/queries';
import { useText } from './messages';

/** Accepts the loss of a service or a server, for all users and for `praetor status`. */
export function Dismiss({ dc, id, title, onClose }: { dc: string; id: string; title: string; onClose: () => void }) {
  const t = useText();
  async function dismiss() {
    await request('PUT', '/v1/praetor/findings/dismiss', { query: { dc, id } });
    refresh();
  }
  return (
    <Confirm title={title} action={t.dismiss} onConfirm={dismiss} onClose={onClose}>
      <p>{t.dismissAdvice}</p>
    </Confirm>
  );
}
