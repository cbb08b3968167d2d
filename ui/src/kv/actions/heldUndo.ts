import { settings } from '../../api/settings';
import { signOuts } from '../../api/token';
import { listNames, remember } from '../../state/preferences';
import { isActive, listUndo, operations } from './operations';

// Signing out discards the Undo of other tabs too, so each tab that holds an Undo leaves a mark in `localStorage`.
// Web Locks do not exist on a page that is served over plain HTTP, and a frozen tab would not reply to a message.

const markPrefix = `undo${settings.ProxyPrefix}:`;
const ownMark = `${markPrefix}${Math.random()}`;

const holdsUndo = () => operations.get().some((it) => isActive(it) || listUndo(it).length > 0);

/** Also counts a tab that uses another token, because a mark must not reveal a token that is not remembered. */
export const isUndoHeldInAnyTab = () => holdsUndo() || listNames(markPrefix).length > 0;

/** Asks before the tab is closed or reloaded with an Undo, and keeps the tab's mark up to date. */
export function guardUndo() {
  addEventListener('beforeunload', (event) => holdsUndo() && event.preventDefault());

  const updateMark = () => remember(ownMark, holdsUndo() ? 'held' : null);
  operations.subscribe(updateMark);
  addEventListener('pageshow', updateMark);
  addEventListener('pagehide', () => remember(ownMark, null));

  // A tab that crashes leaves its mark behind. Signing out removes all marks, and the remaining holders restore theirs.
  signOuts.subscribe(() => {
    for (const mark of listNames(markPrefix)) remember(mark, null);
  });
  addEventListener('storage', updateMark);
}
