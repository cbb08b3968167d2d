import type { Token } from '../acl/types';
import { formatError, isUnknownToken } from '../api/ApiError';
import { request, requestJson } from '../api/client';
import { settings } from '../api/settings';
import { setToken, tokenHome } from '../api/token';
import { useLive } from '../live/useLive';
import { createStore, useStore } from '../state/store';

/** Set while the dialog is open. It shows the error of a login that failed after the return from the provider. */
export const tokenDialog = createStore<{ error?: unknown } | undefined>(undefined);

export const openTokenDialog = () => tokenDialog.set({});

export const closeTokenDialog = () => tokenDialog.set(undefined);

/** The token in use. Read from the leader, because another server may not have a token that a login has just created. */
export const useSelf = () => useLive<Token>('/v1/acl/token/self', { dc: useStore(tokenHome), stale: false }, 5);

/** Throws if the servers do not know the secret. Uses a stale read, so that signing in works without a leader. */
export const readToken = (secret: string, dc: string) =>
  requestJson<Token>('GET', '/v1/acl/token/self', { secret, query: { dc, stale: true } });

/** A local token of the shown datacenter is unknown in the agent's own datacenter. */
export async function signIn(secret: string, isRemembered: boolean, shownDc: string) {
  let home = settings.LocalDatacenter;
  if (settings.AclsEnabled)
    await readToken(secret, home).catch((error) => {
      if (shownDc === home || !isUnknownToken(error)) throw error;
      home = shownDc;
      return readToken(secret, home);
    });
  setToken(secret, isRemembered, home);
}

/**
 * Destroys a token that a login created. If `self` could not be read, it tries anyway, because the servers reject the
 * logout of any other token.
 */
export async function destroyLoginToken(secret: string, dc: string, self?: Token | null) {
  if (self && !self.AuthMethod) return;
  await request('POST', '/v1/acl/logout', { secret, query: { dc } }).catch((error) => {
    if (!isUnknownToken(error) && !formatError(error).includes("wasn't created via login")) throw error;
  });
}
