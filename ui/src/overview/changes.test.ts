import { expect, test } from 'vitest';
import { check, node, service } from '../catalog/examples';
import { changesBetween, entriesOf } from './changes';

test('registrations, removals and new states are changes, and nothing else is', () => {
  const web = (...ids: string[]) => ids.map((id) => service('web', id));
  const before = entriesOf([node('n', web('same', 'fails', 'goes'))]);
  const after = entriesOf([
    node('n', web('same', 'fails', 'comes'), [check('1', 'critical', 'fails'), check('2', 'passing', 'same')]),
  ]);
  expect(changesBetween(before, after).map(({ ServiceID, kind }) => `${ServiceID} ${kind}`)).toEqual([
    'fails changed',
    'comes registered',
    'goes deregistered',
  ]);
});
