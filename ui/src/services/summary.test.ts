import { expect, test } from 'vitest';
import { check, node, service } from '../catalog/examples';
import { instancesOf } from '../catalog/instances';
import type { NodeDump } from '../catalog/types';
import { summarizeAll } from './summary';

const summaryOf = (...nodes: NodeDump[]) => summarizeAll(nodes.flatMap(instancesOf));
const two = [service('web', 'a', ['v10']), service('web', 'b', ['v2', 'v10'])];

test('a check of the node counts for every instance on it, and a check of an instance only for that one', () => {
  const nodes = [
    node('n1', two, [check('disk', 'warning')]),
    node('n2', two, [check('http', 'critical', 'a')]),
    node('n3', null),
  ];
  expect(summaryOf(...nodes)).toMatchObject([
    { state: 'critical', nodeCount: 2, tags: ['v2', 'v10'], counts: { critical: 1, warning: 2, passing: 1 } },
  ]);
});

test('an instance that fails during its maintenance counts as in maintenance', () => {
  const checks = [check('http', 'critical', 'a'), check('_service_maintenance:a', 'critical', 'a')];
  expect(summaryOf(node('n', two, checks))[0]?.counts).toEqual({ critical: 0, warning: 0, maintenance: 1, passing: 1 });
});

test('a service may be named like a property of every object', () => {
  expect(summaryOf(node('n', [service('__proto__', 'constructor')]))).toMatchObject([
    { name: '__proto__', state: 'passing' },
  ]);
});
