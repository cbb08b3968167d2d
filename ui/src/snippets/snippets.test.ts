import { execSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { dig, positional, quote } from './snippets';

test.each(["it's", '$(echo x)', 'a b&c', '*', '`echo x`'])('a shell reads %s as it is', (text) => {
  expect(execSync(`printf %s ${quote(text)}`, { encoding: 'utf8' })).toBe(text);
});

test('dig takes an IPv6 address without brackets', () => {
  expect(dig('[::1]', 8600, { name: 'web.service.consul', type: 'SRV' })).toBe(
    'dig @::1 -p 8600 web.service.consul SRV',
  );
});

test('a name that begins with a hyphen is not read as a flag', () => {
  expect(positional('web-1')).toEqual(['web-1']);
  expect(positional('-http-addr=evil:80', 'hello')).toEqual(['--', '-http-addr=evil:80', 'hello']);
  expect(dig('::1', 53, { name: '-f.node.consul', type: 'ANY' })).toBe('dig @::1 -p 53 -q -f.node.consul ANY');
});

test('control characters reach the command without being pasted into the terminal', () => {
  const text = 'a\x1b[201~\x03echo x\r\t\x9b1';
  expect(quote(text)).toMatch(/^[ -~]+$/);
  expect(execSync(`printf %s ${quote(text)}`, { encoding: 'utf8' })).toBe(text);
});
