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

/** Whether this tab has no token because another tab has removed or replaced the remembered token. */
let hasLostToken = false;

/**
 * Signs out when another tab signs out of the same token. If another tab only replaces the remembered token, this tab
 * forgets the token, but keeps its drafts until the next sign-out in any tab.
 */
export function forgetTokenWithOtherTabs() {
  otherTabs = new BroadcastChannel(`praetor.${storedName}`);
  otherTabs.onmessage = ({ data }) => (data === token.get() || hasLostToken) && signOutHere();
  addEventListener('storage', ({ oldValue }) => {
    if (oldValue !== token.get() || oldValue === recall(storedName)) return;
    forgetHere();
    hasLostToken = true;
  });
}

export function setToken(secret: string, isRemembered: boolean, home = settings.LocalDatacenter) {
  store('localStorage', isRemembered ? secret : '', home);
  store('sessionStorage', isRemembered ? '' : secret, home);
  hasLostToken = false;
  tokenHome.set(home);
  token.set(secret);
}

/** Unlike a change of the token, this also drops the drafts, in every tab that uses the token. */
export function signOut() {
  otherTabs?.postMessage(token.get());
  store('localStorage', '', '');
  signOutHere();
}

function signOutHere() {
  forgetHere();
  hasLostToken = false;
  signOuts.set(signOuts.get() + 1);
}

function forgetHere() {
  store('sessionStorage', '', '');
  tokenHome.set(settings.LocalDatacenter);
  token.set('');
}

function store(place: 'localStorage' | 'sessionStorage', secret: string, home: string) {
  remember(homeName, secret ? home : null, place);
  remember(storedName, secret || null, place);
}
