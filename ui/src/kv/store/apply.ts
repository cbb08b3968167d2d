import { ApiError } from '../../api/ApiError';
import { requestJson } from '../../api/client';
import { decodeBase64 } from './bytes';
import { type Content, type Entry, isResultOfWrite, withExpiry } from './entry';
import { buildApiPath, fitsInPath } from './names';
import { Conflict, readKey, readKeys, transact } from './requests';
import {
  buildOperations,
  type Change,
  estimateEncodedSize,
  invertStep,
  type Step,
  sortOut,
  transactionBytesMax,
} from './steps';

export interface Outcome {
  /** The steps that undo the applied steps. */
  undo: Step[];
  /** The steps that were left out, because another client has changed one of their keys. */
  skipped: Step[];
}

/** A conflict normally skips a step. A key that is rewritten with the same value in every round could go on forever. */
const fruitlessRoundsMax = 5;

/**
 * Applies one batch of `splitIntoBatches`. A key is never deleted before the write in its step has succeeded. After an
 * error for which `isRejection` is false, the batch may have been applied, so repeat it with `mayBeApplied`.
 */
export async function applyBatch(dc: string, batch: Step[], mayBeApplied: boolean): Promise<Outcome> {
  let plan = mayBeApplied ? await replan(dc, batch, true) : { ready: batch, changes: batch.flat(), stored: [] };
  for (let fruitless = 0; ;) {
    try {
      const written = plan.changes.length > 0 ? await write(dc, plan.changes) : [];
      const results = new Map([...plan.stored, ...written].map((entry) => [entry.key, entry]));
      const indexes = new Map([...results].map(([key, { index }]) => [key, index]));
      const toStored = (it: Change) => ({
        ...it,
        after: it.after && withExpiry(it.after, results.get(it.key)?.expiresAt),
      });
      return {
        undo: plan.ready.map((step) => invertStep(step.map(toStored), indexes)),
        skipped: batch.filter((step) => !plan.ready.includes(step)),
      };
    } catch (error) {
      if (!(error instanceof Conflict) || fruitless === fruitlessRoundsMax) throw error;
      const next = await replan(dc, plan.ready, mayBeApplied);
      fruitless = next.ready.length === plan.ready.length ? fruitless + 1 : 0;
      plan = next;
    }
  }
}

export const isRejection = (error: unknown) =>
  error instanceof Conflict || (error instanceof ApiError && error.status > 0 && error.status < 500);

async function replan(dc: string, steps: Step[], mayBeApplied: boolean) {
  const stored = await readKeys(
    dc,
    steps.flat().map(({ key }) => key),
  );
  return { ...sortOut(steps, new Map(stored.map((entry) => [entry.key, entry])), mayBeApplied), stored };
}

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
