import { execSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { dig, quote } from './snippets';

test.each(["it's", '$(echo x)', 'a b&c', '*', '`echo x`'])('a shell reads %s as it is', (text) => {
  expect(execSync(`printf %s ${quote(text)}`, { encoding: 'utf8' })).toBe(text);
});

test('dig takes an IPv6 address without brackets', () => {
  expect(dig('[::1]', 8600, { name: 'web.service.consul', type: 'SRV' })).toBe(
    'dig @::1 -p 8600 web.service.consul SRV',
  );
});

test('control characters reach the command without being pasted into the terminal', () => {
  const text = 'a\x1b[201~\x03echo x\r\t\x9b1';
  expect(quote(text)).toMatch(/^[ -~]+$/);
  expect(execSync(`printf %s ${quote(text)}`, { encoding: 'utf8' })).toBe(text);
});
