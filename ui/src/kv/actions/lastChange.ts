import { token } from '../../api/token';
import { createStore } from '../../state/store';
import type { Step } from '../store/steps';

export interface LastChange {
  dc: string;
  kind: 'save' | 'copy' | 'move' | 'delete' | 'import' | 'unconfirmed';
  undo: Step[];
}

/** This tab's last change, with the old values for undo. The KV store itself keeps no history. */
export const lastChange = createStore<LastChange | undefined>(undefined);

token.subscribe(() => lastChange.set(undefined));
