import { groupBy } from '../catalog/instances';
import { distinct } from '../catalog/search';
import type { Instance } from '../catalog/types';
import { countStates, stateOf, worstOf } from '../health/health';
import { compareNames } from '../i18n/format';

export type ServiceSummary = ReturnType<typeof summarize>;

export function summarize(name: string, instances: readonly Instance[]) {
  const counts = countStates(instances.map((instance) => stateOf(instance.Checks)));
  return {
    name,
    counts,
    state: worstOf(counts),
    nodeCount: new Set(instances.map(({ Node }) => Node.Node)).size,
    tags: distinct(instances.flatMap(({ Service }) => Service.Tags ?? [])),
    kinds: distinct(instances.map(({ Service }) => Service.Kind || 'service')),
    sources: distinct(instances.map(({ Service }) => Service.Meta?.['external-source'] ?? '')),
  };
}

export function summarizeAll(instances: readonly Instance[]): ServiceSummary[] {
  return [...groupBy(instances, ({ Service }) => Service.Service)]
    .map(([name, group]) => summarize(name, group))
    .sort((a, b) => compareNames(a.name, b.name));
}
