export type Failure = 'disconnected' | 'denied' | 'unreachable' | 'noLeader' | 'other';

/** A request that failed. The status is 0 when the agent did not answer. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

/** Work that ended early although no request failed. The message is for the reader. */
export class Interruption extends Error {}

/** Sorts an error by what the reader can do about it. */
export function failureOf(error: unknown): Failure {
  if (!(error instanceof ApiError)) return 'other';
  if (error.status === 0) return 'disconnected';
  if (error.status === 401 || error.status === 403) return 'denied';
  if (/No path to datacenter|Remote DC has no server/i.test(error.message)) return 'unreachable';
  return /No cluster leader|No known \w+ servers/i.test(error.message) ? 'noLeader' : 'other';
}

export const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));
