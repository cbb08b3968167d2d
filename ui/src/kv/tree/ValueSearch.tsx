import { useCallback } from 'react';
import { requestJson } from '../../api/client';
import { rowsMax } from '../../catalog/summary';
import { Dialog } from '../../design/Dialog';
import { Items } from '../../design/Items';
import { Loaded } from '../../live/Loaded';
import { useResponse } from '../../live/useResponse';
import { navigate } from '../../routing/location';
import { paths } from '../../routing/paths';
import { useText } from '../messages';

/** The keys whose values contain a text. The servers search, and send only names. */
export function ValueSearch({ dc, text, onClose }: { dc: string; text: string; onClose: () => void }) {
  const t = useText();
  const found = useResponse(
    useCallback(
      () => requestJson<{ Key: string }[]>('GET', '/v1/praetor/keys', { query: { dc, stale: true, contains: text } }),
      [dc, text],
    ),
  );
  function open(key: string) {
    onClose();
    navigate(paths.key(dc, key));
  }
  return (
    <Dialog isLight title={t.valuesWith(text)} onClose={onClose}>
      {found.data?.length === rowsMax && <p className="notice">{t.onlyFirst}</p>}
      <Loaded live={found}>
        {(entries) => (
          <Items items={entries} getKey={({ Key }) => Key} first={30} empty={t.noValue}>
            {({ Key }) => (
              <button type="button" className="mono" onClick={() => open(Key)}>
                {Key}
              </button>
            )}
          </Items>
        )}
      </Loaded>
    </Dialog>
  );
}
