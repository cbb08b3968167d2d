import { type Clusters, until } from './Clusters';

/** Nodes without an agent. */
const hosts = ['app-2', 'app-3', 'app-4', 'db-1', 'db-2', 'edge-1'];
const apps = hosts.slice(0, 3);

const services = [
  { Service: 'web', Port: 8080, Tags: ['v2', 'public'], nodes: apps },
  { Service: 'payments', Port: 9100, Tags: ['v3', 'pci'], nodes: apps, source: 'nomad' },
  { Service: 'checkout', Port: 9200, Tags: ['v1', 'grpc'], nodes: apps, source: 'nomad' },
  { Service: 'inventory', Port: 9300, Tags: ['v4', 'grpc'], nodes: apps, source: 'kubernetes' },
  { Service: 'search', Port: 9400, Tags: ['v2'], nodes: ['app-2', 'app-4'], source: 'kubernetes' },
  { Service: 'postgres', Port: 5432, Tags: ['pg16'], nodes: ['db-1', 'db-2'], source: 'terraform' },
  { Service: 'redis', Port: 6379, Tags: ['cache'], nodes: ['db-1', 'db-2'] },
  { Service: 'ingress', Port: 443, Tags: ['public'], nodes: ['edge-1'], Kind: 'ingress-gateway' },
];

const failures: Record<string, object> = {
  'payments-2': { Status: 'critical', Output: 'dial tcp 10.0.1.11:9100: connect: connection refused' },
  'postgres-2': { Status: 'warning', Output: 'Replication lag is 48 s, above the limit of 30 s' },
};

/** Fills the clusters with the services and keys of a small shop. Tests change only what they add themselves. */
export async function seed(clusters: Clusters, metricsUrl: string) {
  await clusters.send('POST', `${metricsUrl}/api/v1/import/prometheus`, requestCounts('payments'));
  await seedNodes(clusters);
  await seedServices(clusters);
  await seedKeys(clusters);
  await clusters.send('POST', '/v1/query', { Name: 'cache', Service: { Service: 'redis' } });
  await clusters.put('/v1/event/fire/deploy', 'release 42');
  await until('the coordinates are written', () => seedCoordinates(clusters));
}

async function seedNodes(clusters: Clusters) {
  for (const [index, Node] of hosts.entries()) {
    await clusters.put('/v1/catalog/register', {
      Node,
      Address: `10.0.1.${10 + index}`,
      NodeMeta: { zone: `eu-west-1${'abc'[index % 3]}`, rack: `r${index + 1}` },
      Check: { CheckID: 'disk', Name: 'Disk space', Status: 'passing', Output: `${31 + 7 * index}% of /var is used` },
    });
  }
}

/** The leader writes coordinates in batches, and loses a batch if it steps down. Returns whether all are written. */
async function seedCoordinates(clusters: Clusters) {
  for (const [index, Node] of hosts.entries()) {
    const Vec = [0.0006 * index, 0.0008 * index, 0, 0, 0, 0, 0, 0];
    await clusters.put('/v1/coordinate/update', { Node, Coord: { Vec, Error: 0.2, Adjustment: 0, Height: 0.0001 } });
  }
  const written = await clusters.get<{ Node: string }[]>('/v1/coordinate/nodes');
  return hosts.every((host) => written.some(({ Node }) => Node === host));
}

async function seedServices(clusters: Clusters) {
  for (const { nodes, source, ...service } of services) {
    for (const [index, Node] of nodes.entries()) {
      const ID = `${service.Service}-${index + 1}`;
      await clusters.put('/v1/catalog/register', {
        Node,
        SkipNodeUpdate: true,
        Service: { ...service, ID, Meta: { team: 'shop', commit: '4f2a9c1', 'external-source': source } },
        Check: {
          CheckID: `service:${ID}`,
          ServiceID: ID,
          Name: 'Readiness',
          Type: 'http',
          Status: 'passing',
          Output: 'HTTP GET /ready: 200 OK',
          ...failures[ID],
        },
      });
    }
  }
  await clusters.put('/v1/agent/service/register', {
    Name: 'web',
    ID: 'web-4',
    Port: 8080,
    Tags: ['v3', 'canary'],
    Check: { Name: 'Heartbeat', TTL: '24h', Status: 'passing' },
  });
  await until('dc2 accepts a registration', () =>
    clusters.put('/v1/catalog/register', {
      Datacenter: 'dc2',
      Node: 'store-1',
      Address: '10.1.0.7',
      Service: { Service: 'backup', Port: 873 },
    }),
  );
}

async function seedKeys(clusters: Clusters) {
  await clusters.putKeys([
    [
      'config/web/settings.json',
      `${JSON.stringify({ timeout: '5s', retries: 3, features: { newCheckout: true } }, null, 2)}\n`,
    ],
    ['config/payments/limits.yaml', 'currency: EUR\nlimits:\n  single: 5000\n  daily: 20000\n'],
    ['config/ingress/routes.hcl', 'route "shop" {\n  service = "web"\n}\n'],
    ...Array.from({ length: 5000 }, (_, n): [string, string] => [
      `tenants/t${Math.floor(n / 100)}/flag-${n % 100}`,
      'on',
    ]),
  ]);
  const session = JSON.parse(
    await clusters.put('/v1/session/create', { Name: 'postgres-leader', Node: 'db-1', NodeChecks: ['disk'] }),
  );
  await clusters.put(`/v1/kv/service/postgres/leader?acquire=${session.ID}`, 'db-1');
}

/** The counters that a sidecar proxy would export, from 20 minutes ago until the slowest run has ended. */
function requestCounts(service: string): string {
  const labels = `consul_source_service="${service}",consul_source_datacenter="dc1",envoy_http_conn_manager_prefix="public_listener"`;
  const counters = { 2: (n: number) => 1800 * n + 900 * Math.sin(n / 3), 5: (n: number) => 60 * Math.max(0, n - 60) };
  return Object.entries(counters)
    .flatMap(([kind, count]) =>
      Array.from(
        { length: 560 },
        (_, n) =>
          `envoy_listener_http_downstream_rq_xx{${labels},envoy_response_code_class="${kind}"} ${count(n)} ${Date.now() - (80 - n) * 15_000}\n`,
      ),
    )
    .join('');
}
