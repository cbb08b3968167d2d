import { expect, test } from 'vitest';
import { toRequestBody } from './body';

test.each([
  // A policy for the datacenter "" would apply nowhere.
  [{ Datacenters: [''] }, { Datacenters: [] }],
  [{ ServiceIdentities: [{ Datacenters: ['dc1', ''] }] }, { ServiceIdentities: [{ Datacenters: ['dc1'] }] }],
  [{ ExpirationTTL: '', Unknown: 1 }, { Unknown: 1 }],
  [{ Config: '{"Host": "h"}' }, { Config: { Host: 'h' } }],
])('%j is sent as %j', (draft, sent) => expect(JSON.parse(toRequestBody(draft))).toEqual(sent));

test('a configuration that is not JSON is not sent', () =>
  expect(() => toRequestBody({ Config: '{' })).toThrow('Config:'));
