import { expect, test } from 'vitest';
import { type Finding, merged } from './findings';

const parseFindings = (...texts: string[]) =>
  texts.map((text) => {
    const [Severity, Kind] = text.split(' ');
    return { Severity, Kind, Problem: text } as Finding;
  });

const listMergedKinds = (ofDatacenter: Finding[], Findings: Finding[], Voters = 3) =>
  merged(ofDatacenter, { Voters, VotersExpected: Voters, Findings }).map(({ Kind }) => Kind);

test('an outage comes before a risk, and no finding is listed twice', () => {
  const ofDatacenter = parseFindings('critical service-down', 'warning service-degraded', 'note maintenance');
  const ofServers = [...ofDatacenter, ...parseFindings('critical disk', 'warning quorum', 'warning open')];
  expect(listMergedKinds(ofDatacenter, ofServers)).toEqual([
    'service-down',
    'disk',
    'service-degraded',
    'quorum',
    'maintenance',
  ]);
});

test('the quorum is not listed for a single server, or beside the server that was lost', () => {
  expect(listMergedKinds([], parseFindings('warning quorum'), 1)).toEqual([]);
  expect(listMergedKinds(parseFindings('warning server-lost'), parseFindings('warning quorum'))).toEqual([
    'server-lost',
  ]);
});

test('a cause stays above a symptom that is more severe', () => {
  const ofDatacenter = parseFindings('warning calls-denied', 'critical calls-fail', 'warning service-degraded');
  expect(listMergedKinds(ofDatacenter, parseFindings('critical disk'))).toEqual([
    'calls-denied',
    'calls-fail',
    'disk',
    'service-degraded',
  ]);
});
