import type { ConfigEntry } from '../entries/entry';
import { type Endpoint, firstPercentages } from './shares';
import type { ChainTarget } from './useTargetHealth';

export interface Resolver extends ConfigEntry {
  DefaultSubset?: string;
  Subsets?: Record<string, ChainTarget['Subset']>;
  Redirect?: object;
}

export interface Split {
  Weight: number;
  Service?: string;
  ServiceSubset?: string;
}

export interface Splitter extends ConfigEntry {
  Name: string;
  Splits: Split[];
}

/** The config entries that decide where the requests to one service go. */
export interface Routing {
  service: string;
  resolvers: Resolver[];
  splitters: Splitter[];
}

export const storedSplitter = ({ service, splitters }: Routing) => splitters.find(({ Name }) => Name === service);

const findResolver = ({ service, resolvers }: Routing, name = service) => resolvers.find(({ Name }) => Name === name);

const listSubsets = (routing: Routing) => Object.keys(findResolver(routing)?.Subsets ?? {});

export function toTarget(routing: Routing, { Service = routing.service, ServiceSubset }: Partial<Split>): ChainTarget {
  const resolver = findResolver(routing, Service);
  return { Service, ServiceSubset, Subset: resolver?.Subsets?.[ServiceSubset || resolver.DefaultSubset || ''] };
}

/** Whether another splitter or a redirect forwards the split's requests, which makes its own instances irrelevant. */
export function isPassedOn(routing: Routing, { Service = routing.service, ServiceSubset }: Split) {
  const hasSplitter = Service !== routing.service && routing.splitters.some(({ Name }) => Name === Service);
  return Boolean(findResolver(routing, Service)?.Redirect) || (hasSplitter && !ServiceSubset);
}

/** Every target whose instances the editor needs. */
export function listTargets(routing: Routing): ChainTarget[] {
  const own = [undefined, ...listSubsets(routing)].map((ServiceSubset) => ({ ServiceSubset }));
  const others = (storedSplitter(routing)?.Splits ?? []).filter(
    ({ Service }) => Service && Service !== routing.service,
  );
  return [...own, ...others].map((split) => toTarget(routing, split));
}

/** The stored splitter, or one that describes today's traffic. Each subset gets a split, so that it has a slider. */
export function editableSplitter(routing: Routing, findEndpoints: (split: Partial<Split>) => Endpoint[]): Splitter {
  const Name = routing.service;
  const splitter = storedSplitter(routing) ?? {
    Kind: 'service-splitter',
    Name,
    Splits: firstSplits(routing, findEndpoints),
  };
  const used = splitter.Splits.filter(({ Service = Name }) => Service === Name).map(
    ({ ServiceSubset }) => ServiceSubset || findResolver(routing)?.DefaultSubset,
  );
  const unused = listSubsets(routing).filter((name) => !used.includes(name));
  return {
    ...splitter,
    Splits: [...splitter.Splits, ...unused.map((ServiceSubset) => ({ Weight: 0, ServiceSubset }))],
  };
}

function firstSplits(routing: Routing, findEndpoints: (split: Partial<Split>) => Endpoint[]): Split[] {
  const ServiceSubset = findResolver(routing)?.DefaultSubset;
  if (ServiceSubset) return [{ Weight: 100, ServiceSubset }];
  return firstPercentages(
    findEndpoints({}),
    listSubsets(routing).map((name) => [name, findEndpoints({ ServiceSubset: name })]),
  ).map(([name, Weight]) => ({ Weight, ServiceSubset: name || undefined }));
}

export const hasChoice = (routing: Routing) =>
  listSubsets(routing).length > 0 || (storedSplitter(routing)?.Splits.length ?? 0) > 1;
