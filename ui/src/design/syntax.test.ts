import { expect, test } from 'vitest';
import { isDuration, isHost, parseSeconds } from './syntax';

test('a duration needs a unit that Go knows', () => {
  expect(['30m', '1h30m', '1.5s', '8h0m0s', '0'].every(isDuration)).toBe(true);
  expect(['7d', '30', '-1h', '1 h', 'h'].filter(isDuration)).toEqual([]);
});

test('the parts of a duration add up', () => {
  expect(['0', '500ms', '.5m30s', '1h1m'].map(parseSeconds)).toEqual([0, 0.5, 60, 3660]);
});

test('a host has no port, scheme or impossible number', () => {
  expect(['10.0.0.1', '::1', '::ffff:1.2.3.4', 'db', 'db-1.example.com.', 'a_b.internal'].every(isHost)).toBe(true);
  expect(
    ['10.0.0.1:80', 'http://db/', '999.1.1.1', '10.0.1', '010.0.0.1', '[::1]', 'a b', 'a..b'].filter(isHost),
  ).toEqual([]);
});
