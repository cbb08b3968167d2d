import { expect, test } from 'vitest';
import { combine, findFailingCalls } from './failingCalls';
import type { Finding } from './findings';

const finding = (Severity: Finding['Severity'], Kind: string, Service: string, Source?: string): Finding => ({
  Severity,
  Kind,
  Service,
  Source,
  Problem: '',
});

const listStates = (...findings: Finding[]) =>
  Object.fromEntries([...findFailingCalls(findings)].map(([name, { state }]) => [name, state]));

test('the destination gets the worst severity of its calls, and the source gets a warning', () => {
  expect(
    listStates(finding('critical', 'calls-fail', 'db', 'api'), finding('warning', 'calls-degraded', 'db', 'web')),
  ).toEqual({ db: 'critical', api: 'warning', web: 'warning' });
});

test('a gateway that serves no client counts, but a note or a mere risk does not', () => {
  expect(
    listStates(
      finding('critical', 'gateway-no-listener', 'edge'),
      finding('warning', 'gateway-certificate', 'shop'),
      finding('note', 'calls-unknown', 'api'),
      finding('warning', 'maintenance', 'db'),
    ),
  ).toEqual({ edge: 'critical' });
});

test('failing calls never hide a failing check', () => {
  const calls = findFailingCalls([finding('warning', 'calls-degraded', 'api', 'web')]).get('api');
  expect(combine('critical', calls)).toEqual({ state: 'critical' });
  expect(combine('passing', calls)).toEqual({ state: 'warning', calls });
});
