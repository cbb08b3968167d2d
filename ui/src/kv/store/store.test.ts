import { expect, test } from 'vitest';
import { decodeBase64, decodeText, encodeBase64, encodeText } from './bytes';
import { type Entry, stringifyWithFlags } from './entry';
import { readExport, writeExport } from './exportFormat';
import { commonFolder, fitsInPath, outermost } from './names';
import {
  buildOperations,
  computeRemainder,
  invertStep,
  type Step,
  sortOut,
  splitIntoBatches,
  toDeletion,
} from './steps';

function move(key: string, value: string): Step {
  const entry = { key, value, flags: '7', index: 5 };
  return [{ key: `to/${key}`, before: null, after: entry }, toDeletion(entry)];
}

test('text keeps its byte order mark and line ends, and other bytes are not taken for text', () => {
  expect(decodeText(encodeText('\uFEFF键\r\n😀\r'))).toBe('\uFEFF键\r\n😀\r');
  expect(decodeText('/w==')).toBeUndefined();
  const bytes = new Uint8Array(20_000).map((_, n) => n % 251);
  expect(decodeBase64(encodeBase64(bytes))).toEqual(bytes);
});

test('an export keeps 64 bits of flags, and keys that look like flags', () => {
  const entries = [{ key: '"flags": 1, "flags": "2"', flags: '18446744073709551615', value: '/w==' }];
  expect(writeExport(entries)).toContain('\t\t"flags": 18446744073709551615,\n');
  expect(readExport(writeExport(entries))).toEqual(entries);
});

test.each([
  '{}',
  '[null]',
  '[{"key":""}]',
  '[{"key":"a","value":"no base64"}]',
  '[{"key":"a","flags":-1}]',
  '[{"key":"a","flags":18446744073709551616}]',
])('%s is no export', (json) => {
  expect(() => readExport(json)).toThrow();
});

test('a name fits in a path unless it would be redirected or refused', () => {
  expect(['/a', 'a//b', 'a/../b', '.', 'a\n', 'a\u00a0'].filter(fitsInPath)).toEqual([]);
  expect(['', 'a/', 'a b?#%/键', '.a/...'].every(fitsInPath)).toBe(true);
});

test('a selection has each key once, and a folder that contains all of it', () => {
  expect(outermost(new Set(['a/b/c', 'a/', 'ab', 'a']))).toEqual(['a/', 'ab', 'a']);
  expect(commonFolder(['a/bc/d', 'a/b/'])).toBe('a/');
});

test.each([0, 40_000])('moves of values of %i bytes fit the limits of a transaction and are not split', (size) => {
  const steps = Array.from({ length: 100 }, (_, n) => move(`键${n}`, 'A'.repeat(size)));
  const batches = [...splitIntoBatches(steps)];
  expect(batches.flat()).toEqual(steps);
  for (const operations of batches.map((batch) => batch.flat().flatMap(buildOperations))) {
    expect(operations.length).toBeLessThanOrEqual(128);
    expect(Buffer.byteLength(stringifyWithFlags(operations))).toBeLessThan(512 * 1024);
  }
});

test('the undo of a move writes first, and deletes only what the move wrote', () => {
  expect(invertStep(move('a', 'eA=='), new Map([['to/a', 9]])).flatMap(buildOperations)).toEqual([
    { Verb: 'cas', Key: 'a', Index: 0, Value: 'eA==', Flags: '7' },
    { Verb: 'check-index', Key: 'to/a', Index: 9 },
    { Verb: 'delete-cas', Key: 'to/a', Index: 9 },
  ]);
});

test('the undo of an unconfirmed move adopts only the value that the move wrote', () => {
  const undo = invertStep(move('a', 'eA=='), new Map());
  const given = (key: string, value: string) =>
    computeRemainder(undo, new Map([[key, { key, value, flags: '7', index: 9 }]]));
  expect(given('a', 'eA==')).toEqual([]);
  expect(given('to/a', 'eA==')[1]?.before?.index).toBe(9);
  expect(given('to/a', 'eQ==')).toEqual(undo);
  expect(computeRemainder(undo, new Map())).toEqual(undo);
});

test('a step whose key has changed is left out, and blocks no other step', () => {
  const steps = ['a', 'b', 'c'].map((key) => move(key, 'eA=='));
  const entry = (key: string, index: number) => [key, { key, value: 'eA==', flags: '7', index }] as [string, Entry];
  const stored = new Map([entry('a', 5), entry('b', 6), entry('to/c', 9)]);
  expect(sortOut(steps, stored, false)).toEqual({ ready: [steps[0]], changes: steps[0] });
  stored.set('b', { key: 'b', value: 'eQ==', flags: '7', index: 6 });
  expect(sortOut(steps, stored, true)).toEqual({ ready: [steps[0], steps[2]], changes: steps[0] });
});
