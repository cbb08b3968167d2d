import { expect, test } from 'vitest';
import { match } from './match';
import { paths } from './paths';

const throughBrowser = (path: string) => new URL(path, 'http://host/').pathname.slice(1);

test.each(['a/b', '50%', '%2F', 'a b?c#d', '支付', 'a\\b'])('the name %s survives its address', (name) => {
  expect(match(':dc/services/:name', throughBrowser(paths.service('dc1', name)))).toEqual({ dc: 'dc1', name });
});

test.each(['a/../b', '/a', 'a//b&+', 'a/.'])('the key %s, which the agent would redirect, is a parameter', (key) => {
  const { pathname, searchParams } = new URL(paths.key('dc1', key), 'http://host/');
  expect([pathname, searchParams.get('path')]).toEqual(['/dc1/kv/', `${key}/edit`]);
});

test.each(['a/b', 'a%2Fb'])('the key %s survives its address', (key) => {
  expect(match(':dc/kv/*', throughBrowser(paths.key('dc1', key)))?.rest).toBe(`${key}/edit`);
});

test('a pattern accepts a final slash, but neither more nor fewer segments', () => {
  expect(match(':dc/nodes', 'dc1/nodes/')).toEqual({ dc: 'dc1' });
  expect(match(':dc/nodes', 'dc1/nodes/a')).toBeUndefined();
  expect(match(':dc/nodes/:name', 'dc1/nodes/')).toBeUndefined();
});

test('a percent sign that encodes nothing is taken as it is', () => {
  expect(match(':name', '50%')).toEqual({ name: '50%' });
});
