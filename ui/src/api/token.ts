import { recall, remember } from '../state/preferences';
import { createStore } from '../state/store';
import { settings } from './settings';

/** One host can serve several clusters, and a cluster must not receive another cluster's token. */
const storedName = `token${settings.ProxyPrefix}`;

/** The ACL token of every request; empty for none. */
export const token = createStore(recall(storedName, 'sessionStorage') ?? recall(storedName) ?? '');

/** Stops using a remembered token when another tab removes or replaces it. */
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
