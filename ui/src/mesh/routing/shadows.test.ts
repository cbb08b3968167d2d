import { expect, test } from 'vitest';
import { type Match, shadows } from './shadows';

test.each<[Match, Match]>([
  [{}, { PathRegex: '/a.*' }],
  [{ PathPrefix: '/a' }, { PathPrefix: '/ab' }],
  [{ PathPrefix: '/a' }, { PathExact: '/a' }],
  [{ PathExact: '/a', CaseInsensitive: true }, { PathExact: '/A' }],
  [{ PathPrefix: '/a', CaseInsensitive: true }, { PathPrefix: '/a' }],
  [{ Methods: ['GET', 'PUT'] }, { Methods: ['GET'] }],
  [{ PathRegex: '/a.*' }, { PathRegex: '/a.*', Methods: ['GET'] }],
  [{ Header: [{ Name: 'a' }] }, { Header: [{ Name: 'b' }, { Name: 'a' }] }],
  [{ PathPrefix: '/' }, { QueryParam: [{ Name: 'a' }] }],
])('%j shadows %j, and not the reverse', (wide, narrow) => {
  expect([shadows(wide, narrow), shadows(narrow, wide)]).toEqual([true, false]);
});
