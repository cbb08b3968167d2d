import { createServer } from 'node:http';
import { buildAgentUrl, type Clusters, until } from './Clusters';

const upstreamPort = 9100;

/** Sends a request to the upstream port for api of the sidecar of web. */
export const fetchApi = (mesh: Clusters, path: string) =>
  fetch(`http://${mesh.agent('mesh-1').address}:${upstreamPort}${path}`);

/** Calls api through the sidecar of web. Gives the version that has responded, or the status of a rejection. */
export async function callApi(mesh: Clusters, path = '/') {
  const response = await fetchApi(mesh, path);
  const text = await response.text();
  return response.ok ? text : response.status;
}

/** Calls api ten times a second while `observe` runs. */
export async function withTraffic(mesh: Clusters, path: string, observe: () => Promise<void>) {
  const calls: Promise<unknown>[] = [];
  const timer = setInterval(() => calls.push(callApi(mesh, path)), 100);
  await observe().finally(() => clearInterval(timer));
  await Promise.all(calls);
}

/** Runs web on the server mesh-1 and two versions of api on the client mesh-2, with one built-in proxy for each agent. */
export async function seedMesh(mesh: Clusters, run: (name: string, parameters: string[]) => number) {
  await until('the mesh has a leader', () =>
    mesh.put('/v1/config', { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } }),
  );
  const Subsets = Object.fromEntries(
    ['v1', 'v2', 'v3'].map((name) => [name, { Filter: `Service.Meta.version == ${name}` }]),
  );
  await mesh.put('/v1/config', { Kind: 'service-resolver', Name: 'api', DefaultSubset: 'v1', Subsets });
  for (const [source, destination, Action] of [
    ['*', 'api', 'deny'],
    ['web', 'api', 'allow'],
    ['web', 'db', 'deny'],
    ['api', 'db', 'allow'],
  ])
    await until('intentions can be written', () =>
      mesh.put(`/v1/connect/intentions/exact?source=${source}&destination=${destination}`, { Action }),
    );

  const runProxy = (agent: string, ids: string[]) =>
    run(`${agent}-proxy`, [
      'connect',
      'proxy',
      `-http-addr=${buildAgentUrl(mesh.agent(agent))}`,
      `-grpc-addr=${mesh.agent(agent).address}:8502`,
      ...ids.map((id) => `-sidecar-for=${id}`),
    ]);
  process.env.PRAETOR_WEB_PROXY = String(runProxy('mesh-1', [await serve(mesh, 'web', 1)]));
  runProxy('mesh-2', [await serve(mesh, 'api', 1), await serve(mesh, 'api', 2)]);

  await until('a peering waits', () => mesh.send('POST', '/v1/peering/token', { PeerName: 'east' }));
}

async function serve(mesh: Clusters, Name: string, number: number) {
  const agent = mesh.agent(Name === 'web' ? 'mesh-1' : 'mesh-2');
  const [ID, version, Address, Port] = [`${Name}-${number}`, `v${number}`, agent.address, 9000 + number];
  let requests = 0;
  createServer(({ url }, response) => {
    const respond = () => response.writeHead(url === '/broken' ? 500 : 200).end(version);
    response.shouldKeepAlive &&= url !== '/close';
    if (url === '/sometimes-slow' && ++requests % 10 === 0) setTimeout(respond, 1000);
    else respond();
  })
    .listen(Port, Address)
    .unref();
  const Upstreams =
    Name === 'web' ? [{ DestinationName: 'api', LocalBindAddress: Address, LocalBindPort: upstreamPort }] : [];
  const SidecarService = {
    Address,
    Port: Port + 10,
    Check: { TCP: `${Address}:${Port + 10}`, Interval: '1s' },
    Proxy: { LocalServiceAddress: Address, Upstreams },
  };
  await until(
    `${ID} is registered`,
    async () =>
      (await mesh.put(`${buildAgentUrl(agent)}/v1/agent/service/register`, {
        ID,
        Name,
        Address,
        Port,
        Meta: { version },
        Connect: { SidecarService },
      })) === '',
  );
  return ID;
}
