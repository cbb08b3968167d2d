import { type ReactNode, useState } from 'react';
import { request } from '../api/client';
import { Confirm } from '../design/Confirm';
import { encodeName } from '../kv/store/names';
import { refresh } from '../live/queries';
import { journalPath } from './journal';
import { useText } from './messages';
import { PrefixesButton } from './PrefixesButton';
import { WithHistory } from './WithHistory';

interface Props {
  dc: string;
  name: string;
  /** Whether `name` is a prefix that selects all keys below it. */
  recurse?: boolean;
}

export function WithKeyHistory({ children, ...keys }: Props & { children: ReactNode }) {
  const t = useText();
  const { dc, name, recurse } = keys;
  return (
    <WithHistory
      dc={dc}
      of={recurse ? { kind: 'key', prefix: name } : { kind: 'key', name }}
      aside={({ KeepsValues }) => (
        <>
          {!recurse && !KeepsValues && <span className="badge warning">{t.notKept}</span>}
          <PrefixesButton dc={dc} isSmall />
          {(recurse || KeepsValues) && <PurgeButton {...keys} />}
        </>
      )}
    >
      {children}
    </WithHistory>
  );
}

function PurgeButton({ dc, name, recurse }: Props) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const purge = () =>
    request('DELETE', `${journalPath}/kv/${encodeName(name)}`, { query: { dc, recurse } }).then(refresh);
  return (
    <>
      <button type="button" className="button small" onClick={() => setOpen(true)}>
        {t.purge}
      </button>
      {isOpen && (
        <Confirm
          title={t.purgeTitle(recurse ? `${name}*` : name)}
          action={t.purge}
          isDestructive
          onConfirm={purge}
          onClose={() => setOpen(false)}
        >
          <p>{t.purgeAdvice}</p>
        </Confirm>
      )}
    </>
  );
}
