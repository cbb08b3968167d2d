import { ApiError } from '../../api/ApiError';
import { requestJson } from '../../api/client';
import { decodeBase64 } from './bytes';
import { type Content, type Entry, isResultOfWrite, withExpiry } from './entry';
import { buildApiPath, fitsInPath } from './names';
import { Conflict, readKey, readKeys, transact } from './requests';
import {
  buildOperations,
  type Change,
  computeRemainder,
  estimateEncodedSize,
  invertStep,
  type Step,
  splitIntoBatches,
  transactionBytesMax,
} from './steps';

/**
 * Applies the steps in order, and yields the undo steps after each transaction. A key is never deleted before the write
 * in its step has succeeded, even if a `Conflict`, an error or a closed tab interrupts the work. If a failed
 * transaction may have been applied, `onUnconfirmed` receives its undo steps.
 */
export async function* apply(dc: string, steps: Step[], onUnconfirmed: (undo: Step[]) => void): AsyncGenerator<Step[]> {
  for (const batch of splitIntoBatches(steps)) {
    const written = await write(dc, batch.flat()).catch((error) => {
      if (!isRejection(error)) onUnconfirmed(batch.map((step) => invertStep(step, new Map())));
      throw error;
    });
    const indexes = new Map(written.map(({ key, index }) => [key, index]));
    const expiries = new Map(written.map(({ key, expiresAt }) => [key, expiresAt]));
    const toStored = (it: Change) => ({ ...it, after: it.after && withExpiry(it.after, expiries.get(it.key)) });
    yield batch.map((step) => invertStep(step.map(toStored), indexes));
  }
}

/** Applies undo steps from `apply`, and yields the completed steps. It is safe to retry after any failure. */
export async function* revert(dc: string, undo: Step[]): AsyncGenerator<Step[]> {
  for (const batch of splitIntoBatches(undo)) {
    const keys = batch.flat().map(({ key }) => key);
    const stored = new Map((await readKeys(dc, keys)).map((entry) => [entry.key, entry]));
    const changes = batch.flatMap((step) => computeRemainder(step, stored));
    if (changes.length > 0) await write(dc, changes);
    yield batch;
  }
}

const isRejection = (error: unknown) =>
  error instanceof Conflict || (error instanceof ApiError && error.status > 0 && error.status < 500);

const write = (dc: string, changes: Change[]) =>
  estimateEncodedSize(changes) <= transactionBytesMax
    ? transact(dc, changes.flatMap(buildOperations))
    : applyOneByOne(dc, changes);

/** A value that fits in the KV store can be too large for a transaction, which encodes it in base64. */
async function applyOneByOne(dc: string, changes: Change[]): Promise<Entry[]> {
  // A move whose source has changed must fail before it replaces its destination.
  for (const { key, before } of changes.slice(1))
    if ((await readKey(dc, key))?.index !== before?.index) throw new Conflict(key);

  const written: Entry[] = [];
  for (const change of changes) {
    if (change.after && fitsInPath(change.key)) written.push(await put(dc, change, change.after));
    else written.push(...(await transact(dc, buildOperations(change))));
  }
  return written;
}

async function put(dc: string, { key, before }: Change, content: Content): Promise<Entry> {
  const expiry = content.ttl ? { ttl: content.ttl } : { 'expires-at': content.expiresAt };
  const query = { dc, cas: before?.index ?? 0, flags: content.flags, ...expiry };
  const isWritten = await requestJson<boolean>('PUT', buildApiPath(key), { query, body: decodeBase64(content.value) });
  const entry = isWritten && (await readKey(dc, key));
  if (!entry || !isResultOfWrite(entry, content)) throw new Conflict(key);
  return entry;
}
