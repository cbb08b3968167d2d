import { type Content, type Entry, isResultOfWrite } from './entry';

/** A write that succeeds only if the key still matches `before`. Null means that the key does not exist. */
export interface Change {
  key: string;
  before: Entry | null;
  after: Content | null;
}

/** Changes that belong into one transaction. A write comes before the deletion that depends on it. */
export type Step = Change[];

export const operationsMax = 128;

/** Below the default of `limits.txn_max_req_len`, 512 KiB. */
export const transactionBytesMax = 500_000;

export const toDeletion = (entry: Entry): Change => ({ key: entry.key, before: entry, after: null });

export function buildOperations({ key: Key, before, after }: Change): object[] {
  const Index = before?.index ?? 0;
  const expiry = after?.ttl ? { TTL: after.ttl } : { ExpiresAt: after?.expiresAt };
  if (after) return [{ Verb: 'cas', Key, Index, Value: after.value, Flags: after.flags, ...expiry }];
  // delete-cas alone succeeds for a missing key, so a move would recreate an entry that another client just deleted.
  return ['check-index', 'delete-cas'].map((Verb) => ({ Verb, Key, Index }));
}

/** An upper bound: a key is named twice at most, with up to six bytes for a character. */
export const estimateEncodedSize = (changes: Change[]) =>
  changes.reduce((sum, { key, after }) => sum + 200 + 12 * key.length + (after?.value.length ?? 0), 0);

/** Groups steps into transactions within the API's limits. A step that exceeds them is alone in its group. */
export function* splitIntoBatches(steps: Step[]): Generator<Step[]> {
  let batch: Step[] = [];
  let operations = 0;
  let bytes = 0;
  const keys = new Set<string>();
  for (const step of steps) {
    const count = step.flatMap(buildOperations).length;
    const size = estimateEncodedSize(step);
    // The undo of two attempts can name a key twice, and the second step depends on the result of the first.
    const repeatsKey = step.some(({ key }) => keys.has(key));
    if (batch.length > 0 && (repeatsKey || operations + count > operationsMax || bytes + size > transactionBytesMax)) {
      yield batch;
      [batch, operations, bytes] = [[], 0, 0];
      keys.clear();
    }
    for (const { key } of step) keys.add(key);
    batch.push(step);
    operations += count;
    bytes += size;
  }
  if (batch.length > 0) yield batch;
}

/** Placeholder for the index of a write whose response was lost. */
const unknownIndex = 0;

/** The step that undoes an applied one, given the indexes at which its keys were written. */
export const invertStep = (step: Step, indexes: Map<string, number>): Step =>
  step.toReversed().map(({ key, before, after }) => ({
    key,
    before: after && {
      key,
      value: after.value,
      flags: after.flags,
      expiresAt: after.expiresAt,
      ttl: after.ttl,
      index: indexes.get(key) ?? unknownIndex,
    },
    after: before,
  }));

/**
 * Returns the changes of a step that are still needed, given the stored entries. A write whose response was lost may or
 * may not have been applied.
 */
export function computeRemainder(step: Step, stored: Map<string, Entry>): Step {
  function holds(key: string, content: Content | null) {
    const now = stored.get(key);
    return now && content ? isResultOfWrite(now, content) : !now && !content;
  }
  // Changes are applied in order. If a change looks applied but an earlier one does not, another client made it, and it
  // must cause a conflict.
  const first = step.findIndex(({ key, after }) => !holds(key, after));
  return step.slice(first < 0 ? step.length : first).map(({ key, before, after }) => {
    // The index also differs if a later change was undone. Only a new lock is a change that the content does not show.
    const isUnchanged = holds(key, before) && (before?.index === unknownIndex || !stored.get(key)?.session);
    return { key, before: isUnchanged ? (stored.get(key) ?? null) : before, after };
  });
}

/** Returns the steps whose keys no other client has changed, and the changes that these steps still need. */
export function sortOut(steps: Step[], stored: Map<string, Entry>, mayBeApplied: boolean) {
  const possible = steps
    .map((step) => ({ step, rest: mayBeApplied ? computeRemainder(step, stored) : step }))
    .filter(({ rest }) => rest.every(({ key, before }) => stored.get(key)?.index === before?.index));
  return { ready: possible.map(({ step }) => step), changes: possible.flatMap(({ rest }) => rest) };
}
