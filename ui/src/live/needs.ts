/** The resources on which a token needs read permissions, or else ACLs silently filter a response. */
export interface Needs {
  dc?: string;
  resources: readonly string[];
}

const filteredEndpoints: [RegExp, string[]][] = [
  [/^\/v1\/(kv\/|praetor\/keys)/, ['key']],
  [/^\/v1\/session\//, ['session']],
  [/^\/v1\/query\?/, ['query']],
  [/^\/v1\/event\/list/, ['event']],
  [/^\/v1\/connect\/intentions/, ['intention']],
  [/^\/v1\/config\//, ['service', 'mesh']],
  [/^\/v1\/(coordinate\/nodes|agent\/members|praetor\/gossip|catalog\/nodes)/, ['node']],
  [/^\/v1\/(health\/|catalog\/|internal\/ui\/|praetor\/(summary|proxies|mesh\/))/, ['node', 'service']],
];

/** Undefined for an endpoint that returns either everything or an error. */
export function findNeeds(url: string): Needs | undefined {
  const resources = filteredEndpoints.find(([pattern]) => pattern.test(url))?.[1];
  return resources && { resources, dc: new URLSearchParams(url.split('?')[1]).get('dc') ?? undefined };
}
