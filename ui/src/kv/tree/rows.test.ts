import { expect, test } from 'vitest';
import { searchRows, treeRows } from './rows';

const keys = ['a', 'a-b', 'a/', 'a//x', 'a/B/c', 'a/B/d', 'a/e', '～/1', '😀/1'];

test('folders come first with their counts, and only open ones show their rows', () => {
  const rows = treeRows(keys, new Set(['a/'])).map(({ depth, label, count }) => `${depth} ${label} ${count ?? '-'}`);
  expect(rows).toEqual(['0 a/ 5', '1 / 1', '1 B/ 2', '1 e -', '0 ～/ 1', '0 😀/ 1', '0 a -', '0 a-b -']);
});

test('a folder can have more keys than a call has arguments', () => {
  expect(
    treeRows(
      Array.from({ length: 200_000 }, (_, n) => `a/${n}`),
      new Set(['a/']),
    ).length,
  ).toBe(200_001);
});

test('a search needs every word, in any order and case', () => {
  expect(searchRows(keys, 'D b/').map((row) => row.name)).toEqual(['a/B/d']);
});
