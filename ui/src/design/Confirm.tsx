import { type ReactNode, type SyntheticEvent, useState } from 'react';
import { ActionError } from '../live/ActionError';
import { Dialog } from './Dialog';
import { useText } from './messages';

interface Props {
  /** Names what is changed or destroyed. */
  title: string;
  action: string;
  isDestructive?: boolean;
  isDisabled?: boolean;
  isWide?: boolean;
  /** A word that the user must type to confirm a highly destructive action. */
  word?: string;
  /** The dialog closes when this succeeds, and shows the error when it throws. */
  onConfirm: () => Promise<unknown>;
  onClose: () => void;
  children: ReactNode;
}

export function Confirm({
  title,
  action,
  isDestructive,
  isDisabled,
  isWide,
  word,
  onConfirm,
  onClose,
  children,
}: Props) {
  const t = useText();
  const [typed, setTyped] = useState('');
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<unknown>();

  function submit(event: SyntheticEvent) {
    event.preventDefault();
    setBusy(true);
    setError(undefined);
    onConfirm()
      .then(onClose, setError)
      .finally(() => setBusy(false));
  }

  return (
    <Dialog title={title} isWide={isWide} onClose={() => isBusy || onClose()}>
      <form className="stack" onSubmit={submit}>
        {children}
        {word && (
          <label className="field">
            {t.typeToConfirm(word)}
            <input
              value={typed}
              autoComplete="off"
              autoCapitalize="off"
              onChange={(event) => setTyped(event.target.value)}
            />
          </label>
        )}
        {error !== undefined && <ActionError error={error} />}
        <footer className="row">
          <button type="button" className="button" disabled={isBusy} onClick={onClose}>
            {t.cancel}
          </button>
          <button
            type="submit"
            className={`button primary ${isDestructive ? 'danger' : ''}`}
            disabled={isBusy || isDisabled || (word !== undefined && typed !== word)}
          >
            {isBusy ? t.working : action}
          </button>
        </footer>
      </form>
    </Dialog>
  );
}
