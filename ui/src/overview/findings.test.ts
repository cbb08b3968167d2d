import { expect, test } from 'vitest';
import { type Finding, merged } from './findings';

const findingsOf = (...texts: string[]) =>
  texts.map((text) => {
    const [Severity, Kind] = text.split(' ');
    return { Severity, Kind, Problem: text } as Finding;
  });

const kindsOf = (ofDatacenter: Finding[], Findings: Finding[], Voters = 3) =>
  merged(ofDatacenter, { Voters, VotersExpected: Voters, Findings }).map(({ Kind }) => Kind);

test('an outage comes before a risk, and no finding is listed twice', () => {
  const ofDatacenter = findingsOf('critical service-down', 'warning service-degraded', 'note maintenance');
  const ofServers = [...ofDatacenter, ...findingsOf('critical disk', 'warning quorum', 'warning open')];
  expect(kindsOf(ofDatacenter, ofServers)).toEqual([
    'service-down',
    'disk',
    'service-degraded',
    'quorum',
    'maintenance',
  ]);
});

test('the quorum is not listed for a single server, or beside the server that was lost', () => {
  expect(kindsOf([], findingsOf('warning quorum'), 1)).toEqual([]);
  expect(kindsOf(findingsOf('warning server-lost'), findingsOf('warning quorum'))).toEqual(['server-lost']);
});
