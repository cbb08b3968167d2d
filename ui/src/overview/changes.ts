import { instancesOf, nodeChecksOf } from '../catalog/instances';
import type { Check, NodeDump } from '../catalog/types';
import { type State, stateOf } from '../health/health';

/** A node, or an instance if it has a service id. */
export interface Entry extends Pick<Check, 'Node' | 'ServiceID' | 'ServiceName'> {
  key: string;
  state: State;
  /** The Raft index of the last write to one of its own checks; 0 without checks. */
  index: number;
}

export interface Change extends Entry {
  kind: 'registered' | 'deregistered' | 'changed';
}

export function entriesOf(nodes: readonly NodeDump[]): Entry[] {
  return nodes.flatMap((node) => [
    entryOf({ Node: node.Node, ServiceID: '', ServiceName: '' }, nodeChecksOf(node)),
    ...instancesOf(node).map(({ Service, Checks }) =>
      entryOf({ Node: node.Node, ServiceID: Service.ID, ServiceName: Service.Service }, Checks),
    ),
  ]);
}

function entryOf(names: Omit<Entry, 'key' | 'state' | 'index'>, checks: Check[]): Entry {
  const own = checks.filter(({ ServiceID }) => ServiceID === names.ServiceID);
  return {
    ...names,
    key: JSON.stringify([names.Node, names.ServiceID]),
    state: stateOf(checks),
    index: Math.max(0, ...own.map((check) => check.ModifyIndex)),
  };
}

export function changesBetween(before: readonly Entry[], after: readonly Entry[]): Change[] {
  const remaining = new Map(before.map((entry) => [entry.key, entry]));
  const changes: Change[] = [];
  for (const entry of after) {
    const old = remaining.get(entry.key);
    remaining.delete(entry.key);
    if (old?.state !== entry.state) changes.push({ ...entry, kind: old ? 'changed' : 'registered' });
  }
  for (const entry of remaining.values()) changes.push({ ...entry, kind: 'deregistered' });
  return changes;
}
