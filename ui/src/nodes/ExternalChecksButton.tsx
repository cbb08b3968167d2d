import { Settings2 } from 'lucide-react';
import { useCallback, useState } from 'react';
import { request, requestJson } from '../api/client';
import { useOverwriteGuard } from '../conflicts/useOverwriteGuard';
import { Card } from '../design/Card';
import { Confirm } from '../design/Confirm';
import { Items } from '../design/Items';
import { Loaded } from '../live/Loaded';
import { useResponse } from '../live/useResponse';
import { useText } from './messages';

const target = '/v1/praetor/external-checks';

interface Report {
  Networks: string[] | null;
  Checks: { Node: string; CheckID: string; Target: string; External: boolean }[] | null;
  Filtered: boolean;
}

/** Chooses the networks that the servers may probe, and shows the definitions that would then run. */
export function ExternalChecksButton({ dc }: { dc: string }) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="button" onClick={() => setOpen(true)}>
        <Settings2 />
        {t.externalChecks}
      </button>
      {isOpen && <NetworksDialog dc={dc} onClose={() => setOpen(false)} />}
    </>
  );
}

function NetworksDialog({ dc, onClose }: { dc: string; onClose: () => void }) {
  const t = useText();
  const read = useCallback(() => requestJson<Report>('GET', target, { query: { dc } }), [dc]);
  const stored = useResponse(read);
  const [draft, setDraft] = useState<string>();
  const guard = useOverwriteGuard();
  async function save() {
    const Networks = draft?.match(/[^\s,]+/g) ?? [];
    const format = (networks?: string[] | null) => (networks ?? []).map((it) => `${it}\n`).join('');
    guard.check({
      base: format(stored.data?.Networks),
      theirs: format((await read()).Networks),
      mine: format(Networks),
    });
    await request('PUT', target, { query: { dc }, json: { Networks } });
  }
  return (
    <Confirm
      title={t.externalChecks}
      action={t.saveNetworks}
      isDisabled={draft === undefined}
      onConfirm={save}
      onClose={onClose}
    >
      <p>{t.externalAdvice}</p>
      <Loaded live={stored}>
        {({ Networks, Checks, Filtered }) => (
          <>
            <label className="field">
              {t.networks}
              <textarea
                className="mono"
                rows={3}
                spellCheck={false}
                value={draft ?? Networks?.join('\n') ?? ''}
                onChange={(event) => setDraft(event.target.value)}
              />
            </label>
            <Card title={t.definitions}>
              <Items
                items={Checks ?? []}
                getKey={(it) => JSON.stringify([it.Node, it.CheckID])}
                first={5}
                empty={t.noDefinitions}
              >
                {(it) => (
                  <div className="stack tight">
                    <span className="mono">{it.Target}</span>
                    <span className="muted small">
                      {[it.Node, it.CheckID, !it.External && t.notExternal].filter(Boolean).join(' · ')}
                    </span>
                  </div>
                )}
              </Items>
            </Card>
            {Filtered && <p>{t.hiddenDefinitions}</p>}
          </>
        )}
      </Loaded>
      {guard.notice}
    </Confirm>
  );
}
