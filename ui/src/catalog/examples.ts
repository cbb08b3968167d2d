import type { Check, NodeDump, Service } from './types';

// Catalog entries for unit tests.

export const check = (CheckID: string, Status: string, ServiceID = ''): Check => ({
  Node: 'n',
  CheckID,
  Name: CheckID,
  Status,
  Output: '',
  Notes: '',
  Type: '',
  ServiceID,
  ServiceName: '',
  ModifyIndex: 1,
});

export const service = (name: string, ID: string, Tags: string[] | null = null): Service => ({
  ID,
  Service: name,
  Tags,
  Address: '',
  Meta: null,
});

export const node = (Node: string, Services: Service[] | null, checks: Check[] = []): NodeDump => ({
  ID: '',
  Node,
  Address: '10.0.0.1',
  TaggedAddresses: null,
  Meta: null,
  Services,
  Checks: checks.map((each) => ({ ...each, Node })),
});
