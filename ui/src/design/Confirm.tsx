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
  /** An error is no longer shown when this changes, for example because the user has chosen another file. */
  input?: unknown;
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
  input,
  onConfirm,
  onClose,
  children,
}: Props) {
  const t = useText();
  const [typed, setTyped] = useState('');
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<{ error: unknown; input: unknown }>();

  function submit(event: SyntheticEvent) {
    event.preventDefault();
    setBusy(true);
    setFailure(undefined);
    onConfirm()
      .then(onClose, (error) => setFailure({ error, input }))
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
        {failure && failure.input === input && <ActionError error={failure.error} />}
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
