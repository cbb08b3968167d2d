import { request } from '../api/client';
import { decodeText, encodeText } from '../kv/store/bytes';
import { type Content, parseWithFlags } from '../kv/store/entry';

export const journalPath = '/v1/praetor/journal';

/** The event kinds for each choice of the timeline's filter. */
export const topics = {
  health: ['check', 'member'],
  registrations: ['service', 'node'],
  keys: ['key'],
  mesh: ['config-entry', 'intention'],
  access: ['token', 'policy', 'role', 'auth-method', 'binding-rule'],
  cluster: ['leader', 'member', 'snapshot', 'journal', 'setting'],
} as const;

type Topic = keyof typeof topics;

type Action =
  | 'created'
  | 'updated'
  | 'deleted'
  | 'requested'
  | 'dismissed'
  | 'locked'
  | 'unlocked'
  | 'purged'
  | 'purged-tree'
  | 'joined'
  | 'failed'
  | 'recovered'
  | 'left'
  | 'elected'
  | 'restored';

export interface JournalEvent {
  Index: number;
  Part: number;
  Time: string;
  Kind: (typeof topics)[Topic][number];
  Action: Action;
  Name: string;
  Node?: string;
  Service?: string;
  Status?: string;
  Detail?: string;
  AccessorID?: string;
  Author?: string;
  Subject?: string;
  HasValues: boolean;
}

export interface JournalPage {
  KnownSince: string;
  KeepsValues?: boolean;
  Next?: string;
  Events: JournalEvent[];
}

export type Selection = Partial<Record<'kind' | 'name' | 'prefix' | 'node' | 'service' | 'since', string>>;

export const isOfEntry = ({ Kind }: JournalEvent) => Kind === 'config-entry' || Kind === 'intention';

/** Formats a config entry for comparing and writing: indented, and without the fields that the servers compute. */
export function contentOfEntry(json: string): Content {
  const fields = { ...JSON.parse(json), CreateIndex: undefined, ModifyIndex: undefined, Hash: undefined };
  return { value: encodeText(JSON.stringify(fields, null, 2)), flags: '0' };
}

/**
 * Reads the versions before and after an event. A version is null if the object did not exist. Returns null if the
 * versions have been purged or dropped.
 */
export async function readVersions(dc: string, event: JournalEvent) {
  const query = {
    dc,
    kind: event.Kind,
    name: event.Name,
    before: `${event.Index}.${event.Part + 1}`,
    limit: 1,
    values: true,
  };
  const [found] = parseWithFlags(await (await request('GET', journalPath, { query })).text()).Events;
  if (found?.Index !== event.Index || !found.HasValues) return null;

  function toContent(version?: { Value: string | null; Flags: string }): Content | null {
    if (!version) return null;
    const value = version.Value ?? '';
    return isOfEntry(event) ? contentOfEntry(decodeText(value) || '{}') : { value, flags: version.Flags };
  }
  return { before: toContent(found.Before), after: toContent(found.After) };
}
