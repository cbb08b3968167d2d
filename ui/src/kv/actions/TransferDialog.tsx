import { useMemo, useState } from 'react';
import { Confirm } from '../../design/Confirm';
import { NameField } from '../NameField';
import { fitsInPath } from '../store/names';
import { useText } from './messages';
import { begin } from './operations';
import { findOrigin, renamed, resolveDestination } from './transfer';
import { useSources } from './useSources';
import { useWrites } from './useWrites';

interface Props {
  dc: string;
  kind: 'copy' | 'move';
  names: string[];
  onDone: (next: string) => void;
  onClose: () => void;
}

export function TransferDialog({ dc, kind, names, onDone, onClose }: Props) {
  const t = useText();
  const isMove = kind === 'move';
  const origin = useMemo(() => findOrigin(names), [names]);
  const [typed, setTyped] = useState(origin);
  const destination = resolveDestination(origin, typed === origin ? typed : typed.trim());
  const { entries, notice } = useSources(dc, names, isMove);
  const writes = useMemo(
    () =>
      renamed(entries, names, destination)?.map(({ source, key }) => ({
        ...source,
        key,
        movedFrom: isMove ? source : undefined,
      })),
    [entries, names, destination, isMove],
  );
  const { count, preview, plan } = useWrites(dc, writes ?? []);
  async function confirm() {
    void begin(dc, kind, await plan()).then((isFinished) => isFinished && onDone(destination));
  }
  return (
    <Confirm
      title={t.formatTitle(t[kind], names, dc)}
      action={`${t[kind]} ${t.keyCount(writes ? count : entries.length)}`}
      isDisabled={count === 0 || !fitsInPath(typed)}
      onConfirm={confirm}
      onClose={onClose}
    >
      <NameField label={t.destination} value={typed} onChange={setTyped} />
      {notice}
      {!writes && <p className="muted">{destination === origin ? t.enterDestination : t.overlap}</p>}
      {preview}
    </Confirm>
  );
}
