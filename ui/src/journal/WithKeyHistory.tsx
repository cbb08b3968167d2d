import { type ReactNode, useState } from 'react';
import { request } from '../api/client';
import { Confirm } from '../design/Confirm';
import { encodeName, fitsInPath, foldersIn } from '../kv/store/names';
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

function PurgeButton({ dc, ...keys }: Props) {
  const t = useText();
  // A name such as `a//b` cannot be part of the request's path, so the dialog offers the nearest folder that can.
  const name = fitsInPath(keys.name) ? keys.name : (foldersIn(keys.name).findLast(fitsInPath) ?? '');
  const recurse = keys.recurse || name !== keys.name;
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
