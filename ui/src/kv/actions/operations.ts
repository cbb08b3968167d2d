import { ApiError } from '../../api/ApiError';
import { signOuts } from '../../api/token';
import { pauseAfterFailures } from '../../live/pacing';
import { refresh } from '../../live/queries';
import { createStore } from '../../state/store';
import { applyBatch, isRejection } from '../store/apply';
import { invertStep, type Step, splitIntoBatches } from '../store/steps';

/** A change of keys that this tab has begun. It runs outside of any page, and keeps the old values for its undo. */
export interface Operation {
  id: number;
  dc: string;
  kind: 'save' | 'copy' | 'move' | 'delete' | 'import';
  state: 'running' | 'stopping' | 'stopped' | 'finished';
  /** While this is set, `remaining` contains the undo steps, and applied steps need no undo of their own. */
  isUndoing: boolean;
  total: number;
  remaining: Step[];
  /** How many of the first remaining steps were sent without a response. */
  unconfirmed: number;
  undo: Step[];
  /** The steps whose keys another client has changed. */
  skipped: Step[];
  tooLarge: Step[];
  error?: unknown;
}

/** With the pauses between them, this many attempts outlast an election. */
const attemptsMax = 6;

/** Newest first. Only the user removes an operation that can be undone. The KV store itself keeps no history. */
export const operations = createStore<Operation[]>([]);

let lastId = 0;

signOuts.subscribe(() => operations.set([]));

export const isActive = ({ state }: Operation) => state === 'running' || state === 'stopping';

/** The steps that would undo what the operation has changed, or may have changed. */
export function listUndo({ isUndoing, remaining, unconfirmed, undo, skipped, tooLarge }: Operation): Step[] {
  if (isUndoing) return [...remaining, ...skipped, ...tooLarge];
  return [...remaining.slice(0, unconfirmed).map((step) => invertStep(step, new Map())), ...undo];
}

export const listOldValues = (operation: Operation) =>
  listUndo(operation).flatMap((step) => step.flatMap(({ key, after }) => (after ? { ...after, key } : [])));

/** Resolves to whether all steps were tried. `OperationBars` shows the progress and any error. */
export const begin = (dc: string, kind: Operation['kind'], steps: Step[]) =>
  resume(add({ dc, kind, total: steps.length, remaining: steps }));

/** Adds an operation that the caller performs itself, and returns its ID. */
export function add(fields: Pick<Operation, 'dc' | 'kind'> & Partial<Operation>): number {
  const blank = { total: 0, remaining: [], unconfirmed: 0, undo: [], skipped: [], tooLarge: [] };
  const kept = operations.get().filter((it) => it.state !== 'finished' || listUndo(it).length > 0);
  operations.set([{ ...blank, id: ++lastId, state: 'finished', isUndoing: false, ...fields }, ...kept]);
  return lastId;
}

export const dismiss = (id: number) => operations.set(operations.get().filter((it) => it.id !== id));

export const stop = (id: number) => update(id, { state: 'stopping' });

/** Resolves to whether everything was undone. */
export async function undo(operation: Operation) {
  const { id } = operation;
  const remaining = listUndo(operation);
  update(id, { isUndoing: true, total: remaining.length, remaining, undo: [], skipped: [], tooLarge: [] });
  await resume(id);
  const ended = find(id);
  if (!ended || listUndo(ended).length > 0) return false;
  dismiss(id);
  return true;
}

export async function resume(id: number): Promise<boolean> {
  update(id, { state: 'running', error: undefined });
  try {
    for (const batch of splitIntoBatches(find(id)?.remaining ?? []))
      if (find(id)?.state === 'running') await applyWithRetries(id, batch);
  } catch (error) {
    update(id, { error });
  }
  const isFinished = find(id)?.remaining.length === 0;
  update(id, { state: isFinished ? 'finished' : 'stopped' });
  refresh();
  return isFinished;
}

async function applyWithRetries(id: number, batch: Step[]) {
  for (let [attempt, now] = [1, find(id)]; now; [attempt, now] = [attempt + 1, find(id)]) {
    const done = { remaining: now.remaining.slice(batch.length), unconfirmed: 0 };
    try {
      const outcome = await applyBatch(now.dc, batch, now.isUndoing || now.unconfirmed > 0);
      const undo = now.isUndoing ? [] : now.undo.concat(outcome.undo);
      return update(id, { ...done, undo, skipped: now.skipped.concat(outcome.skipped) });
    } catch (error) {
      if (error instanceof ApiError && error.status === 413 && batch.length === 1)
        return update(id, { ...done, tooLarge: now.tooLarge.concat(batch) });
      if (isRejection(error)) throw error;
      update(id, { unconfirmed: batch.length });
      if (attempt === attemptsMax) throw error;
      await new Promise((resolve) => setTimeout(resolve, pauseAfterFailures(attempt)));
      if (find(id)?.state !== 'running') throw error;
    }
  }
}

const find = (id: number) => operations.get().find((it) => it.id === id);

const update = (id: number, changes: Partial<Operation>) =>
  operations.set(operations.get().map((it) => (it.id === id ? { ...it, ...changes } : it)));
