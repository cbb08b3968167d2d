import { ApiError } from '../../api/ApiError';
import { request } from '../../api/client';
import type { Query } from '../../api/url';
import { type Entry, parseWithFlags, stringifyWithFlags } from './entry';
import { buildApiPath, fitsInPath, isFolder, isGarbled } from './names';
import { operationsMax } from './steps';

interface ApiEntry {
  Key: string;
  Value: string | null;
  Flags: string;
  ModifyIndex: number;
  LockIndex: number;
  Session?: string;
  ExpiresAt?: string;
}

/** A check-and-set write failed because the key had changed. */
export class Conflict extends Error {}

/** Null if the key does not exist. */
export const readKey = async (dc: string, key: string) => (await read(dc, key, false))[0] ?? null;

/** Reads the given keys, and omits those that do not exist. */
export async function readKeys(dc: string, keys: string[]): Promise<Entry[]> {
  const entries: Entry[] = [];
  for (let start = 0; start < keys.length; start += operationsMax) {
    const operations = keys.slice(start, start + operationsMax).map((Key) => ({ Verb: 'get-or-empty', Key }));
    entries.push(...(await transact(dc, operations)));
  }
  return entries.filter((entry) => entry.index > 0);
}

/** The named keys, and all keys in the named folders. */
export async function readAll(dc: string, names: readonly string[]): Promise<Entry[]> {
  const parts = [
    await readKeys(
      dc,
      names.filter((name) => !isFolder(name)),
    ),
  ];
  for (const folder of names.filter(isFolder)) parts.push(await read(dc, folder, true));
  return parts.flat();
}

/** JSON responses replace invalid UTF-8 in a name. No key has the replaced name, unless the name really contains U+FFFD. */
export async function findGarbled(dc: string, entries: Entry[]): Promise<Entry[]> {
  const suspects = entries.filter(({ key }) => isGarbled(key));
  const real = new Map(
    (
      await readKeys(
        dc,
        suspects.map(({ key }) => key),
      )
    ).map((entry) => [entry.key, entry]),
  );
  return suspects.filter(({ key, index, value }) => real.get(key)?.index !== index || real.get(key)?.value !== value);
}

export async function transact(dc: string, operations: object[]): Promise<Entry[]> {
  const body = stringifyWithFlags(operations.map((KV) => ({ KV })));
  const response = await request('PUT', '/v1/txn', { query: { dc }, body, accept: [409] });
  const reply: { Results?: { KV: ApiEntry }[]; Errors?: { What: string }[] } = parseWithFlags(await response.text());
  if (response.ok) return (reply.Results ?? []).map(({ KV }) => toEntry(KV));
  const reason = reply.Errors?.[0]?.What ?? '';
  if (reason.startsWith('failed ')) throw new Conflict(reason);
  throw new ApiError(reason.startsWith('Permission denied') ? 403 : 409, reason);
}

/** Prefers a GET, which also works for clients that may not write (`allow_write_http_from`). */
async function read(dc: string, name: string, recurse: boolean): Promise<Entry[]> {
  if (!fitsInPath(name)) return recurse ? transact(dc, [{ Verb: 'get-tree', Key: name }]) : readKeys(dc, [name]);
  return get(name, { dc, recurse });
}

/** Reads from any server, so it also works without a leader. */
export const readKeyStale = async (dc: string, key: string) => (await get(key, { dc, stale: true }))[0] ?? null;

async function get(name: string, query: Query): Promise<Entry[]> {
  const response = await request('GET', buildApiPath(name), { query, accept: [404] });
  return response.ok ? parseWithFlags(await response.text()).map(toEntry) : [];
}

const toEntry = (entry: ApiEntry): Entry => ({
  key: entry.Key,
  value: entry.Value ?? '',
  flags: entry.Flags,
  index: entry.ModifyIndex,
  lockIndex: entry.LockIndex,
  session: entry.Session,
  expiresAt: entry.ExpiresAt,
});
