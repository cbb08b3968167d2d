import { expect, test } from 'vitest';
import { byCause } from './causes';
import type { JournalEvent } from './journal';

/** Each line, oldest first, is "second node kind action service status". Events of one second share a Raft index. */
function buildRows(...lines: string[]) {
  const events = lines.map((line, Part) => {
    const [second, Node, Kind, Action, Service, Status] = line.split(' ');
    const Time = new Date(Number(second) * 1000).toISOString();
    return { Index: Number(second), Part, Time, Node, Kind, Action, Service, Status, Name: `${Service}` };
  });
  return byCause(events.reverse() as JournalEvent[]).map(
    ({ lead, events }) => `${lead.Node} ${lead.Kind} ${lead.Action} ${events.length}`,
  );
}

test('a stopped node is one row, and does not take the events of another node', () => {
  expect(
    buildRows(
      '1 a check updated web critical',
      '2 b check updated web critical',
      '3 a service deleted web',
      '3 a member left',
      '3 a node deleted',
    ),
  ).toEqual(['a member left 4', 'b check updated 1']);
});

test('a restart is two rows, and a check that fails afterwards is not hidden', () => {
  expect(
    buildRows(
      '1 a member left',
      '3 a member joined',
      '4 a service created web',
      '20 a check updated web passing',
      '25 a check updated web critical',
    ),
  ).toEqual(['a check updated 1', 'a member joined 3', 'a member left 1']);
});

test('a check that failed long before its node has a row of its own', () => {
  expect(buildRows('1 a check updated web critical', '60 a member failed')).toHaveLength(2);
});

test('a sidecar fails with its service, and another service does not', () => {
  expect(
    buildRows(
      '1 a check updated web critical',
      '2 a check updated web-sidecar-proxy critical',
      '3 a check updated db critical',
    ),
  ).toEqual(['a check updated 1', 'a check updated 2']);
});
