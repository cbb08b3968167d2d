import type { Token } from '../acl/types';
import { requestJson } from '../api/client';
import { settings } from '../api/settings';
import { setToken } from '../api/token';
import { navigate, toHref } from '../routing/location';
import { tokenDialog } from './session';

/** The state that the tab stores while the user is on the OIDC provider's pages. */
interface PendingLogin {
  AuthMethod: string;
  /** The server accepts a code only with this nonce, so a forged link cannot sign the user in as someone else. */
  ClientNonce: string;
  isRemembered: boolean;
  returnTo: string;
}

const storedName = `praetor.login${settings.ProxyPrefix}`;
const callbackPath = toHref('oidc/callback');

export const oidcRedirectUri = location.origin + callbackPath;

/** Redirects the browser to the OIDC provider of an auth method. */
export async function beginOidcLogin(AuthMethod: string, isRemembered: boolean) {
  // crypto.randomUUID does not exist on plain HTTP.
  const ClientNonce = crypto.getRandomValues(new Uint32Array(5)).join('-');
  const { AuthURL } = await requestJson<{ AuthURL: string }>('POST', '/v1/acl/oidc/auth-url', {
    secret: '',
    json: { AuthMethod, ClientNonce, RedirectURI: oidcRedirectUri },
  });
  if (!/^https?:\/\//.test(AuthURL)) throw new Error('The address of the provider is not an HTTP URL.');
  const returnTo = location.pathname.slice(settings.ContentPath.length) + location.search;
  sessionStorage.setItem(
    storedName,
    JSON.stringify({ AuthMethod, ClientNonce, isRemembered, returnTo } satisfies PendingLogin),
  );
  location.assign(AuthURL);
}

/** After the provider's redirect, exchanges the code for a token and returns to the page where the login began. */
export async function finishOidcLogin() {
  if (location.pathname !== callbackPath) return;
  const reply = new URLSearchParams(location.search);
  // Keeps the code out of the browser's history.
  navigate('', { replace: true });
  try {
    const { returnTo, isRemembered, ...login } = takePendingLogin();
    navigate(returnTo, { replace: true });
    const rejection = reply.get('error_description') ?? reply.get('error');
    if (rejection) throw new Error(rejection);
    const { SecretID } = await requestJson<Token>('POST', '/v1/acl/oidc/callback', {
      secret: '',
      json: { ...login, State: reply.get('state'), Code: reply.get('code') },
    });
    setToken(SecretID, isRemembered);
  } catch (error) {
    tokenDialog.set({ error });
  }
}

function takePendingLogin(): PendingLogin {
  const stored = sessionStorage.getItem(storedName);
  sessionStorage.removeItem(storedName);
  if (!stored) throw new Error('No login was begun in this tab.');
  return JSON.parse(stored);
}
