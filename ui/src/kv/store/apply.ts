import { requestJson } from '../../api/client';
import { bytesOf } from './bytes';
import { type Content, type Entry, isSameContent } from './entry';
import { apiPathOf, fitsInPath } from './names';
import { Conflict, readKey, transact } from './requests';
import {
  batchesOf,
  type Change,
  encodedSizeOf,
  inverseOf,
  operationsOf,
  type Step,
  transactionBytesMax,
} from './steps';

/**
 * Applies the steps in order, and yields after each transaction the steps that undo it. Wherever this ends, by a
 * `Conflict`, an error or a closed tab, no key was deleted before the write of its step succeeded.
 */
export async function* apply(dc: string, steps: Step[]): AsyncGenerator<Step[]> {
  for (const batch of batchesOf(steps)) {
    const changes = batch.flat();
    const fits = encodedSizeOf(changes) <= transactionBytesMax;
    const written = await (fits ? transact(dc, changes.flatMap(operationsOf)) : applyOneByOne(dc, changes));
    const indexes = new Map(written.map(({ key, index }) => [key, index]));
    yield batch.map((step) => inverseOf(step, indexes));
  }
}

/** A value that the store takes can be too large for a transaction, where it is in base64. */
async function applyOneByOne(dc: string, changes: Change[]): Promise<Entry[]> {
  const written: Entry[] = [];
  for (const change of changes) {
    if (change.after && fitsInPath(change.key)) written.push(await put(dc, change, change.after));
    else written.push(...(await transact(dc, operationsOf(change))));
  }
  return written;
}

async function put(dc: string, { key, before }: Change, content: Content): Promise<Entry> {
  const query = { dc, cas: before?.index ?? 0, flags: content.flags };
  const isWritten = await requestJson<boolean>('PUT', apiPathOf(key), { query, body: bytesOf(content.value) });
  const entry = isWritten && (await readKey(dc, key));
  if (!entry || !isSameContent(entry, content)) throw new Conflict(key);
  return entry;
}
