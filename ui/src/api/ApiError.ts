export type Failure = 'disconnected' | 'denied' | 'unreachable' | 'noLeader' | 'proxy' | 'other';

/** A request that failed. The status is 0 when the agent did not answer. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

/** A reverse proxy answered instead of the agent. */
export class ProxyError extends ApiError {}

/** Throws for an error page or a sign-in page of a proxy, which must not be taken for a missing key or for success. */
export function rejectProxyResponse(status: number, header: (name: string) => string | null) {
  if (header('X-Consul-Default-Acl-Policy') !== null) return;
  if ([404, 502, 503, 504].includes(status) || header('Content-Type')?.startsWith('text/html'))
    throw new ProxyError(status, `HTTP ${status}`);
}

/** Work that ended early although no request failed. The message is for the reader. */
export class Interruption extends Error {}

/** Sorts an error by what the reader can do about it. */
export function failureOf(error: unknown): Failure {
  if (!(error instanceof ApiError)) return 'other';
  if (error instanceof ProxyError) return error.status >= 502 ? 'disconnected' : 'proxy';
  if (error.status === 0) return 'disconnected';
  if (error.status === 401 || error.status === 403) return 'denied';
  if (/No path to datacenter|Remote DC has no server/i.test(error.message)) return 'unreachable';
  return /No cluster leader|No known \w+ servers/i.test(error.message) ? 'noLeader' : 'other';
}

/** The token that was asked for does not exist. The status is 403, not 404. */
export const isMissingToken = (error: unknown) => messageOf(error).includes('token does not exist');

/** A token never existed, has expired or was deleted. */
export const isUnknownToken = (error: unknown) =>
  failureOf(error) === 'denied' && (isMissingToken(error) || messageOf(error).includes('ACL not found'));

export const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));
