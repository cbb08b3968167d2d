import type { Clusters } from './Clusters';

/** Registers ten checked instances on each node, by default all of the service `fleet`. Returns the function that removes them. */
export async function registerFleet(clusters: Clusters, instances: number, formatName = (_: number) => 'fleet') {
  const nodes = Array.from({ length: instances / 10 }, (_, n) => ({
    Node: `host-${n}`,
    Address: `10.2.${n >> 8}.${n & 255}`,
  }));
  await clusters.transact(nodes.map((Node) => ({ Node: { Verb: 'set', Node } })));
  await clusters.transact(
    Array.from({ length: instances }).flatMap((_, n) => [
      {
        Service: {
          Verb: 'set',
          Node: formatNodeName(n),
          Service: { ID: `fleet-${n}`, Service: formatName(n), Port: 9000 + (n % 10), Tags: ['v1'] },
        },
      },
      setFleetCheck(n, 'passing'),
    ]),
  );
  return () => clusters.transact(nodes.map((Node) => ({ Node: { Verb: 'delete', Node } })));
}

/** The operation of a transaction that sets the state of instance `n`. */
export const setFleetCheck = (n: number, Status: string) => ({
  Check: {
    Verb: 'set',
    Check: { Node: formatNodeName(n), CheckID: `ready-${n}`, ServiceID: `fleet-${n}`, Name: 'Readiness', Status },
  },
});

const formatNodeName = (n: number) => `host-${Math.floor(n / 10)}`;
