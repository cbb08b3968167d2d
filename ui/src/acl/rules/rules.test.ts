import { expect, test } from 'vitest';
import { offersAfter } from './completion';
import { findProblems } from './problems';

test.each([
  '',
  '# key {\nkey_prefix "a/#" { policy = "list" } /* } */ operator = "Read"',
  'service "web" { policy = "write", intentions = "deny" }',
  'key = { "a\\"" = { policy = "read" } }',
  '{"key_prefix": {"": {"policy": "read"}}, "acl": "write"}',
  '{"node": [{"a": [{"policy": "read"}]}]}',
  'operator = "" service "a" { policy = "read" intentions = "" }',
  'key "a" { policy = "read" } key "a" { policy = "deny" }',
])('%j has no problem', (text) => expect(findProblems(text)).toEqual([]));

test.each([
  ['key "a" { policy = "read"', 'unexpected', ''],
  ['key "a { policy = 1 }', 'unexpected', '"a { policy = 1 }'],
  ['acl: "read"', 'unexpected', ':'],
  ['{} }', 'unexpected', '}'],
  ['node "a" { policy = "list" }', 'level', '"list"'],
  ['{"service": {"a": {"policy": "read", "intentions": "allow"}}}', 'level', '"allow"'],
  ['acl = read', 'level', 'read'],
  ['key = "read"', 'needsName', 'key'],
  ['key { policy = "read" }', 'needsName', 'key'],
  ['operator "" { policy = "read" }', 'takesNoName', 'operator'],
  ['key "a" { polcy = "read" }', 'noPolicy', '"a"'],
  ['key "a" { policy = "" }', 'level', '""'],
  ['acl = "deny" ACL = "write"', 'repeated', 'ACL'],
  ['key "a" { policy = "deny" policy = "write" }', 'repeated', 'policy'],
  ['keys "a" { policy = "deny" }', 'unknown', 'keys'],
  ['acl_prefix = "deny"', 'unknown', 'acl_prefix'],
  ['key "a" { policy = "read" sentinel { code = <<EOF\n}\nEOF\n} }', 'unknown', 'sentinel'],
  ['service "web-*" { policy = "read" }', 'star', '"web-*"'],
  ['key "secret/" { policy = "deny" }', 'exact', '"secret/"'],
  ['key_prefix "/a" { policy = "deny" }', 'slash', '"/a"'],
])('%j has the problem %s', (text, kind, at) => expect(findProblems(text)).toMatchObject([{ kind, at: { text: at } }]));

test('a key may be repeated with the same value', () =>
  expect(findProblems('acl = "write" acl = "write"')).toEqual([]));

test.each(['[', '{a=', '{a a '])('nesting of %j is bounded', (opener) =>
  expect(findProblems(`a = ${opener.repeat(20_000)}`)).toMatchObject([{ kind: 'unexpected' }]),
);

test.each([
  ['service_prefix "" { ', ['policy', 'intentions']],
  ['key "}" { # }\n', ['policy']],
  ['key "a" { policy = "', ['read', 'list', 'write', 'deny']],
  ['key "a" { policy = "read" } acl = ', ['read', 'write', 'deny']],
  ['acl = "read"\n', expect.arrayContaining(['key', 'key_prefix', 'operator'])],
  ['key "', []],
  ['# ', []],
  ['{ ', []],
])('%j is completed', (text, labels) => expect(offersAfter(text).map(({ label }) => label)).toEqual(labels));
