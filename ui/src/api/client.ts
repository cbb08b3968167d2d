import { ApiError, formatError, ProxyError, rejectProxyResponse } from './ApiError';
import { fetchBlocking, fetchPromptly } from './connections';
import { apiRoot } from './settings';
import { token } from './token';
import { type Query, withQuery } from './url';

export interface RequestOptions {
  query?: Query;
  body?: BodyInit;
  json?: unknown;
  signal?: AbortSignal;
  /** Overrides the current ACL token. An empty string sends no token. */
  secret?: string;
  /** Status codes besides 2xx that are not treated as errors. */
  accept?: number[];
}

export const authorization = (secret = token.get()): Record<string, string> =>
  secret ? { 'X-Consul-Token': secret } : {};

/** Sends one request to the agent that serves the web UI. Throws `ApiError`. */
export async function request(method: string, target: string, options: RequestOptions = {}): Promise<Response> {
  // The browser, a proxy or the agent would normalize such a path, so the request would act on the wrong object.
  if (/\/(\/|\.\.?(\/|$))/.test(target.replace(/\?.*/, '').replaceAll('%2F', '/')))
    throw new ApiError(400, 'A name with "//", or with "." or ".." between slashes, cannot be requested.');

  const send = options.query?.index ? fetchBlocking : fetchPromptly;
  const response = await send(withQuery(apiRoot + target, options.query ?? {}), {
    method,
    headers: authorization(options.secret),
    body: options.json === undefined ? options.body : JSON.stringify(options.json),
    signal: options.signal,
    // Also keeps the browser from queueing equal blocking queries of two tabs behind one cache entry.
    cache: 'no-store',
    // A proxy may redirect to its sign-in page, which must not get the token.
    redirect: 'manual',
  }).catch((error) => {
    throw new ApiError(0, formatError(error));
  });
  if (response.type === 'opaqueredirect') throw new ProxyError(302, 'The request was redirected.');
  rejectProxyResponse(response.status, (name) => response.headers.get(name));
  if (response.ok || options.accept?.includes(response.status)) return response;
  throw new ApiError(response.status, (await response.text()).trim() || `HTTP ${response.status}`);
}

export async function requestJson<T>(method: string, target: string, options?: RequestOptions): Promise<T> {
  return (await request(method, target, options)).json();
}
