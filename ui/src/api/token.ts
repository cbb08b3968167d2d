import { recall, remember } from '../state/preferences';
import { createStore } from '../state/store';

/** The ACL token of every request; empty for none. */
export const token = createStore(recall('token') ?? '');

/** A remembered token that another tab forgets or replaces is no longer used in this one. */
export function forgetTokenWithOtherTabs() {
  addEventListener('storage', ({ oldValue }) => {
    if (oldValue === token.get() && oldValue !== recall('token')) token.set('');
  });
}

export function setToken(secret: string, isRemembered: boolean) {
  remember('token', isRemembered && secret ? secret : null);
  token.set(secret);
}
