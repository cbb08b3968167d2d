import { Settings2 } from 'lucide-react';
import { useCallback, useState } from 'react';
import { request, requestJson } from '../api/client';
import { formatVersion, useOverwriteGuard } from '../conflicts/useOverwriteGuard';
import { Confirm } from '../design/Confirm';
import { Loaded } from '../live/Loaded';
import { refresh } from '../live/queries';
import { useResponse } from '../live/useResponse';
import { journalPath } from './journal';
import { useText } from './messages';

const target = `${journalPath}/prefixes`;

/** Chooses the keys whose old values the servers keep. */
export function PrefixesButton({ dc, isSmall }: { dc: string; isSmall?: boolean }) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className={isSmall ? 'button small' : 'button'} onClick={() => setOpen(true)}>
        <Settings2 />
        {t.oldValues}
      </button>
      {isOpen && <PrefixesDialog dc={dc} onClose={() => setOpen(false)} />}
    </>
  );
}

/** The empty prefix means every key. It is a checkbox, because an empty line cannot be seen. */
async function readForm(dc: string) {
  const { Keep, Except } = await requestJson<Record<'Keep' | 'Except', string[]>>('GET', target, { query: { dc } });
  return {
    keepsAll: Keep.includes('') && !Except.includes(''),
    keep: Keep.filter(Boolean).join('\n'),
    except: Except.join('\n'),
  };
}

const splitLines = (text = '') =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);

function PrefixesDialog({ dc, onClose }: { dc: string; onClose: () => void }) {
  const t = useText();
  const stored = useResponse(useCallback(() => readForm(dc), [dc]));
  const [draft, setDraft] = useState(stored.data);
  const guard = useOverwriteGuard();
  async function save() {
    guard.check({
      base: formatVersion(stored.data),
      theirs: formatVersion(await readForm(dc)),
      mine: formatVersion(draft),
    });
    const json = {
      Keep: [...(draft?.keepsAll ? [''] : []), ...splitLines(draft?.keep)],
      Except: splitLines(draft?.except),
    };
    return request('PUT', target, { query: { dc }, json }).then(refresh);
  }
  return (
    <Confirm title={t.prefixesTitle(dc)} action={t.save} isDisabled={!draft} onConfirm={save} onClose={onClose}>
      <p>{t.prefixesAdvice}</p>
      <Loaded live={draft ? { data: draft } : stored}>
        {(form) => (
          <>
            <label className="row">
              <input
                type="checkbox"
                checked={form.keepsAll}
                onChange={(event) => setDraft({ ...form, keepsAll: event.target.checked })}
              />
              {t.keepAll}
            </label>
            {(['keep', 'except'] as const).map((list) => (
              <label key={list} className="field">
                {t[list]}
                <textarea
                  className="mono"
                  rows={3}
                  spellCheck={false}
                  autoCapitalize="off"
                  value={form[list]}
                  onChange={(event) => setDraft({ ...form, [list]: event.target.value })}
                />
              </label>
            ))}
            <p className="muted small">{t.longestDecides}</p>
          </>
        )}
      </Loaded>
      {guard.notice}
    </Confirm>
  );
}
