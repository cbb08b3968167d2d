import { recall, remember } from '../state/preferences';
import { createStore } from '../state/store';
import { settings } from './settings';

/** One host can serve several clusters, and none may be sent the token of another. */
const storedName = `token${settings.ProxyPrefix}`;

/** The ACL token of every request; empty for none. */
export const token = createStore(recall(storedName) ?? '');

export function setToken(secret: string, isRemembered: boolean) {
  remember(storedName, isRemembered && secret ? secret : null);
  token.set(secret);
}
