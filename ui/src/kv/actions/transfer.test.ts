import { expect, test } from 'vitest';
import { findOrigin, renamed, resolveDestination } from './transfer';

test.each([
  [['a/'], ['a/x'], 'b', ['b/x']],
  [['a/x'], ['a/x'], 'b', ['b']],
  [['a/x'], ['a/x'], 'b/', ['b/x']],
  [['a/x', 'a/y/'], ['a/x', 'a/y/z'], '', ['x', 'y/z']],
  [['a/'], ['a/x'], 'a/b', undefined],
  [['a/'], ['a/', 'a/x'], '', undefined],
])('%j with the keys %j, moved to %j, gives %j', (names, keys, typed, expected) => {
  const entries = keys.map((key) => ({ key, value: '', flags: '0', index: 1 }));
  const origin = findOrigin(names);
  expect(renamed(entries, names, resolveDestination(origin, typed))?.map(({ key }) => key)).toEqual(expected);
});
