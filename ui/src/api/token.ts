import { recall, remember } from '../state/preferences';
import { createStore } from '../state/store';
import { settings } from './settings';

/** One host can serve several clusters, and none may be sent the token of another. */
const storedName = `token${settings.ProxyPrefix}`;

/** The ACL token of every request; empty for none. */
export const token = createStore(recall(storedName, 'sessionStorage') ?? recall(storedName) ?? '');

/** A remembered token that another tab forgets or replaces is no longer used in this one. */
export function forgetTokenWithOtherTabs() {
  addEventListener('storage', ({ oldValue }) => {
    if (oldValue === token.get() && oldValue !== recall(storedName)) token.set('');
  });
}

export function setToken(secret: string, isRemembered: boolean) {
  remember(storedName, isRemembered && secret ? secret : null);
  remember(storedName, !isRemembered && secret ? secret : null, 'sessionStorage');
  token.set(secret);
}
