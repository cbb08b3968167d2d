import { recall, remember } from '../state/preferences';
import { createStore } from '../state/store';
import { settings } from './settings';

/** One host can serve several clusters, and a cluster must not receive another cluster's token. */
const storedName = `token${settings.ProxyPrefix}`;
const homeName = `tokenHome${settings.ProxyPrefix}`;

/** The ACL token of every request; empty for none. */
export const token = createStore(recall(storedName, 'sessionStorage') ?? recall(storedName) ?? '');

/** A datacenter that knows the token. A local token is valid nowhere else. */
export const tokenHome = createStore(
  recall(homeName, 'sessionStorage') ?? recall(homeName) ?? settings.LocalDatacenter,
);

/** Counts the sign-outs. Whatever holds stored data or a draft must drop it when this changes. */
export const signOuts = createStore(0);

let otherTabs: BroadcastChannel | undefined;

/** Signs out when another tab signs out of the same token, or replaces it as the remembered token. */
export function forgetTokenWithOtherTabs() {
  otherTabs = new BroadcastChannel(`praetor.${storedName}`);
  otherTabs.onmessage = ({ data }) => data === token.get() && forgetHere();
  addEventListener('storage', ({ oldValue }) => {
    if (oldValue === token.get() && oldValue !== recall(storedName)) forgetHere();
  });
}

export function setToken(secret: string, isRemembered: boolean, home = settings.LocalDatacenter) {
  store('localStorage', isRemembered ? secret : '', home);
  store('sessionStorage', isRemembered ? '' : secret, home);
  tokenHome.set(home);
  token.set(secret);
}

/** Unlike a change of the token, this also drops the drafts, in every tab that uses the token. */
export function signOut() {
  otherTabs?.postMessage(token.get());
  store('localStorage', '', '');
  forgetHere();
}

function forgetHere() {
  store('sessionStorage', '', '');
  tokenHome.set(settings.LocalDatacenter);
  token.set('');
  signOuts.set(signOuts.get() + 1);
}

function store(place: 'localStorage' | 'sessionStorage', secret: string, home: string) {
  remember(homeName, secret ? home : null, place);
  remember(storedName, secret || null, place);
}
