import type { JournalEvent } from './journal';

/** Events with a common cause. `lead` describes the cause, and is also among `events`, which are newest first. */
export interface Cause {
  lead: JournalEvent;
  events: JournalEvent[];
}

/** A host stops its services before its agent, and a started agent needs time to run each check once. */
const nodeSeconds = 30;

/** An agent registers its services as soon as it has joined, and a sidecar's alias check follows at once. */
const promptSeconds = 5;

const leadingKinds = ['member', 'node', 'service', 'check'];

/**
 * Groups events, which must be newest first. The journal records no causes, so three rules infer them:
 * 1. Events with the same Raft index come from one write.
 * 2. What stops on a node when the node fails or leaves, or starts when it joins, belongs to that event.
 * 3. Checks of a service and its sidecar that change together on one node belong together.
 */
export function byCause(events: JournalEvent[]): Cause[] {
  const writes = groupByWrite(events).map(buildCause);
  const members = writes.filter(({ lead }) => lead.Kind === 'member');
  const causes = [...members];
  for (const write of writes.filter(({ lead }) => lead.Kind !== 'member').reverse()) {
    const cause =
      nearest(
        write,
        members.filter(({ lead }) => followsNode(write.lead, lead)),
      ) ?? causes.find(({ lead }) => isSameOutage(write.lead, lead));
    if (cause) cause.events.push(...write.events);
    else causes.push(write);
  }
  for (const cause of causes) cause.events.sort(newestFirst);
  return causes.sort((a, b) => newestFirst(findNewest(a), findNewest(b)));
}

export const findNewest = ({ lead, events }: Cause) => events[0] ?? lead;

export const isMaintenance = ({ Name }: JournalEvent) => /^_(node|service)_maintenance/.test(Name);

/** The name of the service, also if the event is about its sidecar. */
export const parseServiceName = ({ Service }: JournalEvent) => Service?.replace(/-sidecar-proxy$/, '');

export const newestFirst = (a: JournalEvent, b: JournalEvent) => b.Index - a.Index || b.Part - a.Part;

const secondsBetween = (a: JournalEvent, b: JournalEvent) => Math.abs(Date.parse(a.Time) - Date.parse(b.Time)) / 1000;

function groupByWrite(events: JournalEvent[]) {
  const writes = new Map(events.map(({ Index }): [number, JournalEvent[]] => [Index, []]));
  for (const event of events) writes.get(event.Index)?.push(event);
  return [...writes.values()];
}

function buildCause(events: JournalEvent[]): Cause {
  const computeRank = ({ Kind }: JournalEvent) => [...leadingKinds, Kind].indexOf(Kind);
  return { lead: events.reduce((lead, it) => (computeRank(it) <= computeRank(lead) ? it : lead)), events };
}

const nearest = ({ lead }: Cause, causes: Cause[]) =>
  causes.toSorted((a, b) => secondsBetween(a.lead, lead) - secondsBetween(b.lead, lead))[0];

function followsNode(event: JournalEvent, member: JournalEvent) {
  if (event.Node !== member.Node || !leadingKinds.includes(event.Kind) || isMaintenance(event)) return false;
  const seconds = secondsBetween(event, member);
  if (member.Action === 'left' || member.Action === 'failed') {
    const hasFailed = event.Action === 'updated' && event.Status === 'critical' && event.Index < member.Index;
    return (hasFailed || event.Action === 'deleted') && seconds <= nodeSeconds;
  }
  // An agent's first anti-entropy sync also completes the record of its node.
  if (event.Action === 'created' || (event.Action === 'updated' && event.Kind === 'node'))
    return seconds <= promptSeconds;
  return event.Status === 'passing' && event.Index > member.Index && seconds <= nodeSeconds;
}

const isSameOutage = (event: JournalEvent, lead: JournalEvent) =>
  [event, lead].every((it) => it.Kind === 'check' && it.Action === 'updated') &&
  event.Node === lead.Node &&
  event.Name !== lead.Name &&
  event.Status === lead.Status &&
  parseServiceName(event) === parseServiceName(lead) &&
  secondsBetween(event, lead) <= promptSeconds;
