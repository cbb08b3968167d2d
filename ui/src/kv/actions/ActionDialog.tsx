import { useEffect } from 'react';
import { navigate } from '../../routing/location';
import { paths } from '../../routing/paths';
import { createStore, useStore } from '../../state/store';
import { DeleteDialog } from './DeleteDialog';
import { ImportDialog } from './ImportDialog';
import { TransferDialog } from './TransferDialog';

interface Action {
  kind: 'copy' | 'move' | 'delete' | 'import';
  names: string[];
  onDone?: () => void;
}

/** Stored outside the button that starts the action, because that button disappears when its keys are removed. */
export const pendingAction = createStore<Action | undefined>(undefined);

const close = () => pendingAction.set(undefined);

export function ActionDialog({ dc, current }: { dc: string; current: string }) {
  const action = useStore(pendingAction);
  useEffect(() => close, []);
  if (!action) return null;

  const { kind, names } = action;
  const { pathname } = location;
  function onDone(next: string) {
    action?.onDone?.();
    // The user may have opened another page while the operation ran.
    if (names.includes(current) && location.pathname === pathname) navigate(paths.key(dc, next));
  }
  if (kind === 'import') return <ImportDialog dc={dc} folder={names[0] ?? ''} onClose={close} />;
  if (kind === 'delete') return <DeleteDialog dc={dc} names={names} onDone={onDone} onClose={close} />;
  return <TransferDialog dc={dc} kind={kind} names={names} onDone={onDone} onClose={close} />;
}
