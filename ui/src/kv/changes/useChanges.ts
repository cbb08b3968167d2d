import { useEffect, useState } from 'react';
import { ApiError, formatError } from '../../api/ApiError';
import { request } from '../../api/client';
import { readEvents, type StreamEvent } from './readEvents';

export const streamPath = '/v1/praetor/watch';
export const changesMax = 100;
const retrySeconds = 3;

export interface KeyChange {
  index: number;
  key: string;
  /** Base64. It is absent for a deletion. */
  value?: string;
}

/** Returns the latest changes under a prefix, newest first. A broken stream resumes from its last event. */
export function useChanges(dc: string, prefix: string, secret: string) {
  const [changes, setChanges] = useState<KeyChange[]>([]);
  const [status, setStatus] = useState<{ isLive?: boolean; error?: string }>({});
  useEffect(() => {
    const closed = new AbortController();
    let cursor: string | undefined;

    async function read() {
      const response = await request('GET', streamPath, {
        query: { dc, prefix, cursor },
        secret,
        signal: closed.signal,
      });
      for await (const { name, id, data } of readEvents(response)) {
        cursor = id ?? cursor;
        if (name === 'error') throw new Error(data.Message);
        // Changes before a reset are lost, and a list with a gap would mislead.
        if (name === 'reset') setChanges([]);
        if (name === 'change') setChanges((older) => [...toChanges(data), ...older].slice(0, changesMax));
        setStatus({ isLive: name !== 'reset' && name !== 'state' });
      }
      setStatus({});
    }

    async function follow() {
      while (!closed.signal.aborted) {
        try {
          await read();
        } catch (error) {
          if (!closed.signal.aborted) setStatus({ error: formatError(error) });
          if (error instanceof ApiError && [400, 403, 404].includes(error.status)) return;
        }
        await new Promise((resolve) => setTimeout(resolve, retrySeconds * 1000));
      }
    }

    void follow();
    return () => closed.abort();
  }, [dc, prefix, secret]);
  return { changes, ...status };
}

const toChanges = ({ Index: index, Entries = [], DeletedKeys = [] }: StreamEvent['data']): KeyChange[] => [
  ...Entries.map(({ Key, Value }) => ({ index, key: Key, value: Value ?? '' })),
  ...DeletedKeys.map((key) => ({ index, key })),
];
