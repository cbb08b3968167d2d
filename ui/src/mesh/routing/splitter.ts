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

const resolverOf = ({ service, resolvers }: Routing, name = service) => resolvers.find(({ Name }) => Name === name);

const subsetsOf = (routing: Routing) => Object.keys(resolverOf(routing)?.Subsets ?? {});

export function targetOf(routing: Routing, { Service = routing.service, ServiceSubset }: Partial<Split>): ChainTarget {
  const resolver = resolverOf(routing, Service);
  return { Service, ServiceSubset, Subset: resolver?.Subsets?.[ServiceSubset || resolver.DefaultSubset || ''] };
}

/** Whether another splitter or a redirect forwards the split's requests, which makes its own instances irrelevant. */
export function isPassedOn(routing: Routing, { Service = routing.service, ServiceSubset }: Split) {
  const hasSplitter = Service !== routing.service && routing.splitters.some(({ Name }) => Name === Service);
  return Boolean(resolverOf(routing, Service)?.Redirect) || (hasSplitter && !ServiceSubset);
}

/** Every target whose instances the editor needs. */
export function targetsOf(routing: Routing): ChainTarget[] {
  const own = [undefined, ...subsetsOf(routing)].map((ServiceSubset) => ({ ServiceSubset }));
  const others = (storedSplitter(routing)?.Splits ?? []).filter(
    ({ Service }) => Service && Service !== routing.service,
  );
  return [...own, ...others].map((split) => targetOf(routing, split));
}

/** The stored splitter, or one that describes today's traffic. Each subset gets a split, so that it has a slider. */
export function editableSplitter(routing: Routing, endpointsOf: (split: Partial<Split>) => Endpoint[]): Splitter {
  const Name = routing.service;
  const splitter = storedSplitter(routing) ?? {
    Kind: 'service-splitter',
    Name,
    Splits: firstSplits(routing, endpointsOf),
  };
  const used = splitter.Splits.filter(({ Service = Name }) => Service === Name).map(
    ({ ServiceSubset }) => ServiceSubset || resolverOf(routing)?.DefaultSubset,
  );
  const unused = subsetsOf(routing).filter((name) => !used.includes(name));
  return {
    ...splitter,
    Splits: [...splitter.Splits, ...unused.map((ServiceSubset) => ({ Weight: 0, ServiceSubset }))],
  };
}

function firstSplits(routing: Routing, endpointsOf: (split: Partial<Split>) => Endpoint[]): Split[] {
  const ServiceSubset = resolverOf(routing)?.DefaultSubset;
  if (ServiceSubset) return [{ Weight: 100, ServiceSubset }];
  return firstPercentages(
    endpointsOf({}),
    subsetsOf(routing).map((name) => [name, endpointsOf({ ServiceSubset: name })]),
  ).map(([name, Weight]) => ({ Weight, ServiceSubset: name || undefined }));
}

export const hasChoice = (routing: Routing) =>
  subsetsOf(routing).length > 0 || (storedSplitter(routing)?.Splits.length ?? 0) > 1;
