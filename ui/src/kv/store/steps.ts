import type { Content, Entry } from './entry';

/** A write of one key, on the condition that the key is still as `before`. Null means that the key does not exist. */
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

export const deletionOf = (entry: Entry): Change => ({ key: entry.key, before: entry, after: null });

export function operationsOf({ key: Key, before, after }: Change): object[] {
  const Index = before?.index ?? 0;
  if (after) return [{ Verb: 'cas', Key, Index, Value: after.value, Flags: after.flags }];
  // delete-cas alone succeeds for a missing key, and a move would bring back what somebody has just deleted.
  return ['check-index', 'delete-cas'].map((Verb) => ({ Verb, Key, Index }));
}

/** An upper bound: a key is named twice at most, with up to six bytes for a character. */
export const encodedSizeOf = (changes: Change[]) =>
  changes.reduce((sum, { key, after }) => sum + 150 + 12 * key.length + (after?.value.length ?? 0), 0);

/** Groups steps into transactions within the API's limits. A step that exceeds them is alone in its group. */
export function* batchesOf(steps: Step[]): Generator<Step[]> {
  let batch: Step[] = [];
  let operations = 0;
  let bytes = 0;
  for (const step of steps) {
    const count = step.flatMap(operationsOf).length;
    const size = encodedSizeOf(step);
    if (batch.length > 0 && (operations + count > operationsMax || bytes + size > transactionBytesMax)) {
      yield batch;
      [batch, operations, bytes] = [[], 0, 0];
    }
    batch.push(step);
    operations += count;
    bytes += size;
  }
  if (batch.length > 0) yield batch;
}

/** The step that undoes an applied one, given the indexes at which its keys were written. */
export const inverseOf = (step: Step, indexes: Map<string, number>): Step =>
  step.toReversed().map(({ key, before, after }) => ({
    key,
    before: after && { key, value: after.value, flags: after.flags, index: indexes.get(key) ?? 0 },
    after: before,
  }));
