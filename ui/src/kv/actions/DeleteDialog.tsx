import { Confirm } from '../../design/Confirm';
import { commonFolder } from '../store/names';
import { toDeletion } from '../store/steps';
import { KeySample } from './KeySample';
import { useText } from './messages';
import { begin } from './operations';
import { useSources } from './useSources';

interface Props {
  dc: string;
  names: string[];
  onDone: (next: string) => void;
  onClose: () => void;
}

/** To delete this many keys or more, the user must type their number. */
const manyKeys = 100;

/** Deletes exactly the keys that it has counted: a key that is added meanwhile stays. */
export function DeleteDialog({ dc, names, onDone, onClose }: Props) {
  const t = useText();
  const { entries, notice } = useSources(dc, names, true);
  async function confirm() {
    void begin(
      dc,
      'delete',
      entries.map((entry) => [toDeletion(entry)]),
    ).then((isFinished) => isFinished && onDone(commonFolder(names)));
  }
  return (
    <Confirm
      title={t.formatTitle(t.delete, names, dc)}
      action={`${t.delete} ${t.keyCount(entries.length)}`}
      isDestructive
      isDisabled={entries.length === 0}
      word={entries.length >= manyKeys ? String(entries.length) : undefined}
      onConfirm={confirm}
      onClose={onClose}
    >
      {notice}
      <KeySample entries={entries} />
      <p className="muted">{t.undoHint}</p>
    </Confirm>
  );
}
