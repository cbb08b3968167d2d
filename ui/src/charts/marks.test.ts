import { expect, test } from 'vitest';
import { groupMarks } from './marks';

test('many close changes get few marks, and no change is lost', () => {
  const marks = [500, ...Array(100).keys()].map((time) => ({ time, label: '', tone: '' }));
  const groups = groupMarks(marks, (time) => time);
  expect(groups.map(({ left, marks }) => [left, marks.length])).toEqual([
    [0, 32],
    [32, 32],
    [64, 32],
    [96, 4],
    [500, 1],
  ]);
});
