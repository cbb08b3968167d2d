import { expect, test } from 'vitest';
import { type CallStep, discountOldDenials } from './steps';

const step = (Kind: string, Status: CallStep['Status']) => ({ Kind, Status }) as CallStep;

test.each([
  ['warning', [step('intention-allows', 'passing')]],
  ['warning', [step('intention-default-allows', 'passing')]],
  ['critical', [step('intention-conditional', 'warning')]],
  ['critical', [step('intention-allows', 'passing'), step('intention-denies', 'critical')]],
  ['critical', [step('unexamined', 'unknown')]],
])('observed denials are %s after %j', (status, steps) => {
  expect(discountOldDenials([...steps, step('calls-denied', 'critical')]).at(-1)?.Status).toBe(status);
});
