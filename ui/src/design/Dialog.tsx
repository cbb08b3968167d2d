import { X } from 'lucide-react';
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { useText } from './messages';

interface Props {
  title: string;
  isWide?: boolean;
  /** Whether a click outside the dialog closes it. Use it only where no work can be lost. */
  isLight?: boolean;
  onClose: () => void;
  children: ReactNode;
}

/** A modal dialog, open while it is rendered. The browser keeps the focus inside and returns it afterwards. */
export function Dialog({ title, isWide, isLight, onClose, children }: Props) {
  const t = useText();
  const ref = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = ref.current;
    const show = () => dialog?.showModal();
    show();
    // Browsers close the dialog on a second Escape despite preventDefault(). Reopen it, so that the user sees the
    // result of a running action.
    dialog?.addEventListener('close', show);
    // Enter confirms at once, unless the action is destructive.
    dialog?.querySelector<HTMLElement>('input, textarea, [type="submit"]:not(.danger)')?.focus();
    return () => {
      dialog?.removeEventListener('close', show);
      dialog?.close();
    };
  }, []);
  return (
    <dialog
      ref={ref}
      className={isWide ? 'wide' : undefined}
      aria-label={title}
      closedby={isLight ? 'any' : undefined}
      onCancel={(event) => {
        // A file input sends the same event when its chooser is dismissed.
        if (event.target !== event.currentTarget) return;
        event.preventDefault();
        onClose();
      }}
    >
      <div className="stack">
        <div className="row">
          <h2 className="grow">{title}</h2>
          <button type="button" className="icon-button" aria-label={t.close} onClick={onClose}>
            <X />
          </button>
        </div>
        {children}
      </div>
    </dialog>
  );
}
