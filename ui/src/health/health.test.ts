import { expect, test } from 'vitest';
import { check, node, service } from '../catalog/examples';
import { listInstances } from '../catalog/instances';
import { computeState, countStates, decidingCheck, stateOfService } from './health';
import { formatOutput, reasonIn } from './output';

test('a check of the node counts for every instance on it, and maintenance hides a failure', () => {
  const checks = [
    check('disk', 'warning'),
    check('1', 'critical', 'a'),
    check('2', 'critical', 'b'),
    check('_service_maintenance:b', 'critical', 'b'),
  ];
  const instances = listInstances(
    node(
      'n',
      ['a', 'b', 'c'].map((id) => service('web', id)),
      checks,
    ),
  );
  expect(instances.map(({ Checks }) => computeState(Checks))).toEqual(['critical', 'maintenance', 'warning']);
});

test('a failed agent explains a failure better than the last result that it reported', () => {
  expect(decidingCheck([check('http', 'critical', 'a'), check('serfHealth', 'critical')])?.CheckID).toBe('serfHealth');
});

test('a service is down only when no instance is left', () => {
  expect(stateOfService(countStates(['critical', 'maintenance']))).toBe('critical');
  expect(stateOfService(countStates(['critical', 'warning']))).toBe('warning');
});

test.each([
  ['Get "http://10.0.0.1:80/ready": dial tcp 10.0.0.1:80: connect: connection refused', 'connection refused'],
  ['HTTP GET http://a/ready: 503 Service Unavailable Output: ', '503 Service Unavailable'],
  ['\u001b[1;31mdisk\u001b[0m\n  full', 'disk full'],
])('the reason in %j', (output, reason) => expect(reasonIn(output)).toBe(reason));

test('JSON is indented with its strings and numbers as they were, and JSON that was cut is left alone', () => {
  expect(formatOutput('Output: {"a, {b":[9007199254740993],"c":{}}')).toBe(
    'Output: {\n  "a, {b": [\n    9007199254740993\n  ],\n  "c": {}\n}',
  );
  expect(formatOutput('{"a":1,')).toBe('{"a":1,');
});
