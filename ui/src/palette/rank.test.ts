import { expect, test } from 'vitest';
import { rank } from './rank';

const ranked = (names: string[], text: string, countMax: number) =>
  rank(
    names.map((name) => ({ name })),
    text,
    countMax,
  ).map(({ name }) => name);

test('the name itself comes before prefixes, parts and scattered letters', () => {
  expect(ranked(['bew', 'wide-bus', 'my-web', 'web-2', 'Web'], 'weB', 9)).toEqual([
    'Web',
    'web-2',
    'my-web',
    'wide-bus',
  ]);
});

test('the best match is found behind more than fit', () => {
  expect(ranked(['a1', 'a2', 'a3', 'a'], 'a', 2)).toEqual(['a', 'a1']);
});
