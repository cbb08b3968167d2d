import { token } from '../../api/token';
import { createStore } from '../../state/store';
import type { Step } from '../store/steps';

export interface LastChange {
  dc: string;
  kind: 'save' | 'copy' | 'move' | 'delete' | 'import' | 'unconfirmed';
  undo: Step[];
}

/** What this tab changed last. The store keeps no history, so the old values exist only here, in memory. */
export const lastChange = createStore<LastChange | undefined>(undefined);

token.subscribe(() => lastChange.set(undefined));
