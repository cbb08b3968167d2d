import { recall, remember } from '../state/preferences';
import { createStore } from '../state/store';

/** The ACL token of every request; empty for none. */
export const token = createStore(recall('token') ?? '');

export function setToken(secret: string, isRemembered: boolean) {
  remember('token', isRemembered && secret ? secret : null);
  token.set(secret);
}
