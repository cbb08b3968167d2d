import { test } from './fixtures';
import { load, report } from './timing';

test('a topology of 500 services and 2,000 edges', async ({ page, clusters }) => {
  const Node = 'large-mesh';
  for (let n = 0; n < 500; n++) {
    const Upstreams = [1, 2, 3, 4].map((k) => ({ DestinationName: `s${(n * 3 + k * 37) % 500}`, LocalBindPort: k }));
    const Service = {
      Kind: 'connect-proxy',
      Service: `p${n}`,
      Port: 9,
      Proxy: { DestinationServiceName: `s${n}`, Upstreams },
    };
    await clusters.put('/v1/catalog/register', { Node, Address: '10.0.0.1', Service });
  }
  await report('topology', () => load(page, 'dc1/mesh', '500 services, 2,000 connections'));
  await clusters.put('/v1/catalog/deregister', { Node });
});
