export type Failure = 'disconnected' | 'denied' | 'unreachable' | 'noLeader' | 'proxy' | 'other';

/** A failed request. The status is 0 if the agent did not respond. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

/** A reverse proxy responded instead of the agent. */
export class ProxyError extends ApiError {}

/** Throws `ProxyError` for a proxy's error or sign-in page, which could be mistaken for a missing key or success. */
export function rejectProxyResponse(status: number, header: (name: string) => string | null) {
  if (header('X-Consul-Default-Acl-Policy') !== null) return;
  if ([404, 502, 503, 504].includes(status) || header('Content-Type')?.startsWith('text/html'))
    throw new ProxyError(status, `HTTP ${status}`);
}

/** An action stopped early although no request failed. The message is shown to the user. */
export class Interruption extends Error {}

/** Classifies an error by what the user can do about it. */
export function classifyFailure(error: unknown): Failure {
  if (!(error instanceof ApiError)) return 'other';
  if (error instanceof ProxyError) return error.status >= 502 ? 'disconnected' : 'proxy';
  if (error.status === 0) return 'disconnected';
  if (error.status === 401 || error.status === 403) return 'denied';
  if (/No path to datacenter|Remote DC has no server/i.test(error.message)) return 'unreachable';
  return /No cluster leader|No known \w+ servers/i.test(error.message) ? 'noLeader' : 'other';
}

/** Whether the requested token does not exist. The API reports this with status 403, not 404. */
export const isMissingToken = (error: unknown) => formatError(error).includes('token does not exist');

/** A token never existed, has expired or was deleted. */
export const isUnknownToken = (error: unknown) =>
  classifyFailure(error) === 'denied' && (isMissingToken(error) || formatError(error).includes('ACL not found'));

export const formatError = (error: unknown) => (error instanceof Error ? error.message : String(error));
