import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes, randomInt } from 'node:crypto';
import { mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Agent, Clusters, managementSecret, until } from './Clusters';
import { seedMesh } from './mesh';
import { seedSecured } from './secured';
import { seed } from './seed';

const artifacts = resolve(import.meta.dirname, '../../../artifacts');
export const binary = process.env.PRAETOR_BINARY ?? join(artifacts, 'bin/Praetor/debug/praetor');

/** Logs and data stay here until the next run. */
const directory = join(artifacts, 'web-ui/clusters');

/** Each run has loopback addresses of its own, so every agent can use the default ports. */
const network = `127.${randomInt(100, 250)}.${randomInt(1, 250)}`;
const metricsAddress = `${network}.9:8428`;
const children: ChildProcess[] = [];

/** Starts the clusters once for all tests, and returns the function that stops them. */
export default async function setup() {
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  process.on('exit', stop);

  const servers = [1, 2, 3].map((host) => `${network}.${host}`);
  const encrypt = randomBytes(32).toString('base64');
  const secure = (tokens: object) => ({
    server: true,
    bootstrap_expect: 1,
    encrypt,
    acl: {
      enabled: true,
      default_policy: 'deny',
      enable_token_replication: true,
      tokens: { ...tokens, agent: managementSecret, dns: managementSecret },
    },
  });
  const clusters = new Clusters([
    ...[1, 2, 3].map((host) =>
      startAgent(`server-${host}`, host, { server: true, bootstrap_expect: 3, retry_join: servers }),
    ),
    startAgent('app-1', 4, { retry_join: servers }),
    startAgent('dr-1', 5, { datacenter: 'dc2', server: true, bootstrap_expect: 1, retry_join_wan: servers }),
    startAgent('mesh-1', 21, { server: true, bootstrap_expect: 1, ports: { grpc: 8502 } }),
    startAgent('mesh-2', 22, { retry_join: [`${network}.21`], ports: { grpc: 8502 } }),
    startAgent('secure-1', 6, secure({ initial_management: managementSecret })),
    startAgent('secure-2', 7, {
      ...secure({ replication: managementSecret }),
      datacenter: 'dc2',
      retry_join_wan: [`${network}.6`],
    }),
  ]);
  start('metrics', 'victoria-metrics', [
    `-httpListenAddr=${metricsAddress}`,
    `-storageDataPath=${directory}/metrics`,
    '-search.disableCache',
  ]);

  await until(
    'the agents of dc1 are in the catalog',
    async () => (await clusters.get<unknown[]>('/v1/health/state/passing')).length === 4,
  );
  for (const server of servers)
    await until(`${server} knows the leader of dc2`, () =>
      clusters.get(`http://${server}:8500/v1/status/leader?dc=dc2`),
    );
  await until('the metrics server responds', () => fetch(`http://${metricsAddress}/health`));
  await seed(clusters, `http://${metricsAddress}`);
  await seedSecured(clusters.secured, await startProvider(`${clusters.secured.url}/ui/oidc/callback`));
  await seedMesh(clusters.mesh, (name, parameters) => start(name, binary, parameters));
  process.env.PRAETOR_CLUSTERS = JSON.stringify(clusters.agents);
  return stop;
}

/** Starts the OpenID provider and returns its address, which the tests find in PRAETOR_ISSUER. */
async function startProvider(redirectUri: string): Promise<string> {
  start('provider', process.execPath, [join(import.meta.dirname, 'oidc-provider.mjs'), '0', redirectUri]);
  const issuer = () => /listening on (\S+)\n/.exec(readFileSync(join(directory, 'provider.log'), 'utf8'))?.[1] ?? '';
  await until('the OpenID provider listens', async () => issuer());
  process.env.PRAETOR_ISSUER = issuer();
  return issuer();
}

function startAgent(name: string, host: number, role: object): Agent {
  const address = `${network}.${host}`;
  const uiDirectory = process.env.PRAETOR_UI_DIR;
  const config = {
    node_name: name,
    datacenter: 'dc1',
    primary_datacenter: 'dc1',
    data_dir: join(directory, name),
    bind_addr: address,
    client_addr: address,
    retry_interval: '1s',
    retry_interval_wan: '1s',
    node_meta: { zone: `eu-west-1${'abc'[host % 3]}` },
    // A busy host must not make a member fail or a server unhealthy, and a killed server must stay listed.
    gossip_lan: { suspicion_mult: 10 },
    autopilot: { last_contact_threshold: '5s', cleanup_dead_servers: false },
    ui_config: {
      ...(uiDirectory ? { dir: resolve(uiDirectory) } : { enabled: true }),
      metrics_provider: 'prometheus',
      metrics_proxy: { base_url: `http://${metricsAddress}` },
      dashboard_url_templates: {
        service: 'https://grafana.example.com/d/1?service={{Service.Name}}&dc={{Datacenter}}',
      },
    },
    ...role,
  };
  const file = join(directory, `${name}.json`);
  writeFileSync(file, JSON.stringify(config));
  return { name, address, pid: start(name, binary, ['agent', '-config-file', file]) };
}

function start(name: string, program: string, parameters: string[]): number {
  const log = openSync(join(directory, `${name}.log`), 'w');
  const child = spawn(program, parameters, { stdio: ['ignore', log, log] });
  if (!child.pid) throw new Error(`${program} could not be started.`);
  children.push(child);
  return child.pid;
}

function stop() {
  for (const child of children) child.kill('SIGKILL');
}
