import { ApiError, messageOf } from './ApiError';
import { fetchBlocking, fetchPromptly } from './connections';
import { token } from './token';
import { type Query, withQuery } from './url';

export interface RequestOptions {
  query?: Query;
  body?: BodyInit;
  json?: unknown;
  signal?: AbortSignal;
  /** Statuses besides 2xx that are an answer and not an error. */
  accept?: number[];
}

export const authorization = (): Record<string, string> => (token.get() ? { 'X-Consul-Token': token.get() } : {});

/** Sends one request to the agent that serves the console. Throws `ApiError`. */
export async function request(method: string, target: string, options: RequestOptions = {}): Promise<Response> {
  // The browser would resolve such a segment, and the request would act on something else than was named.
  if (/\/\.\.?(\/|$)/.test(target)) throw new ApiError(400, 'A browser cannot request a name that is "." or "..".');

  const send = options.query?.index ? fetchBlocking : fetchPromptly;
  const response = await send(withQuery(target, options.query ?? {}), {
    method,
    headers: authorization(),
    body: options.json === undefined ? options.body : JSON.stringify(options.json),
    signal: options.signal,
    // Also keeps the browser from queueing equal blocking queries of two tabs behind one cache entry.
    cache: 'no-store',
    // The agent redirects a name such as `a//b` to `a/b`, which is another name.
    redirect: 'manual',
  }).catch((error) => {
    throw new ApiError(0, messageOf(error));
  });
  if (response.type === 'opaqueredirect')
    throw new ApiError(
      301,
      'The request was redirected: the name has "//" or "/../" in it, or a proxy asks you to sign in.',
    );
  if (response.ok || options.accept?.includes(response.status)) return response;
  throw new ApiError(response.status, (await response.text()).trim() || `HTTP ${response.status}`);
}

export async function requestJson<T>(method: string, target: string, options?: RequestOptions): Promise<T> {
  return (await request(method, target, options)).json();
}
