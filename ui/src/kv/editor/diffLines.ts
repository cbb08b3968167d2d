import { diffArrays } from 'diff';

export interface DiffLine {
  kind: 'same' | 'added' | 'removed' | 'gap';
  text: string;
  /** The line number in the old text for a removed line, and otherwise in the new text. */
  number: number;
}

const contextLines = 3;

/** The diff takes quadratic time in the number of edits. Above this limit, all lines are shown as replaced. */
const editsMax = 1000;

/** The changed lines with their neighbours, and a gap for each run of other lines. */
export function diffLines(before: string, after: string): DiffLine[] {
  const [old, fresh] = [splitLines(before), splitLines(after)];
  const parts = diffArrays(old, fresh, { maxEditLength: editsMax }) ?? [
    { value: old, removed: true, added: false },
    { value: fresh, removed: false, added: true },
  ];
  let [oldNumber, newNumber] = [0, 0];
  const lines = parts.flatMap(({ value, added, removed }) =>
    value.map((text): DiffLine => {
      if (!added) oldNumber++;
      if (removed) return { kind: 'removed', text, number: oldNumber };
      return { kind: added ? 'added' : 'same', text, number: ++newNumber };
    }),
  );
  const isShown = (position: number) =>
    lines.slice(Math.max(0, position - contextLines), position + contextLines + 1).some(({ kind }) => kind !== 'same');
  return lines.flatMap((line, position): DiffLine[] => {
    if (isShown(position)) return [line];
    return position === 0 || isShown(position - 1) ? [{ ...line, kind: 'gap', text: '⋯' }] : [];
  });
}

const splitLines = (text: string) => (text === '' ? [] : text.split('\n'));
