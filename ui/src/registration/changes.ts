import { formatError } from '../api/ApiError';
import { request } from '../api/client';
import { settings } from '../api/settings';
import { token } from '../api/token';
import { path, type Query } from '../api/url';
import { hasAgent, hasLiveAgent } from '../catalog/instances';
import type { CatalogNode, Check, NodeDump, Service } from '../catalog/types';
import { maintenanceCheckId } from '../health/health';
import { fitsInPath } from '../kv/store/names';

// A running agent owns its node's registrations, and its anti-entropy sync reverts direct catalog writes. The web UI
// therefore sends that agent a command through the servers. For a node without a running agent, it writes to the
// catalog.

/** A node, or an instance on that node if `service` is set. */
export interface Subject {
  dc: string;
  node: Pick<CatalogNode, 'Node'>;
  service?: Service;
  checks: readonly Check[];
}

/** Whether the error means that the node's agent or the leader runs Consul, which has no agent commands. */
export const isUnsupported = (error: unknown) =>
  /does not support agent commands|rpc: can't find /.test(formatError(error));

export async function setMaintenance(subject: Subject, isEnabled: boolean, Reason: string) {
  const { dc, node, service, checks } = subject;
  const target = service ? path`/v1/agent/service/maintenance/${service.ID}` : '/v1/agent/maintenance';
  if (await tryThisAgent(subject, target, { enable: String(isEnabled), reason: Reason })) return;
  if (hasLiveAgent(checks))
    return sendCommand(subject, isEnabled ? 'start-maintenance' : 'end-maintenance', { Reason });
  const CheckID = maintenanceCheckId(service?.ID);
  if (!isEnabled) return writeCatalog(subject, 'deregister', { CheckID });

  // The check that an agent would register. Unlike a registration, a transaction does not recreate a node that was just removed.
  const Name = `${service ? 'Service' : 'Node'} Maintenance Mode`;
  const Check = { Node: node.Node, CheckID, ServiceID: service?.ID, Name, Notes: Reason, Status: 'critical' };
  return request('PUT', '/v1/txn', { query: { dc }, json: [{ Check: { Verb: 'set', Check } }] });
}

export async function deregisterInstance(subject: Required<Subject>) {
  const ServiceID = subject.service.ID;
  if (await tryThisAgent(subject, path`/v1/agent/service/deregister/${ServiceID}`, {})) return;
  if (hasLiveAgent(subject.checks)) return sendCommand(subject, 'deregister');
  await writeCatalog(subject, 'deregister', { ServiceID });
  if (subject.node.Node !== nameExternalNode(subject.service.Address)) return;
  // The web UI has created this node only to hold its instances.
  const node = await readNode(subject.dc, subject.node.Node, true);
  if (node && !node.Services?.length && !node.Checks?.length) await writeCatalog(subject, 'deregister', {});
}

export const nameExternalNode = (address: string) => `external-${address.replace(/\W/g, '-')}`;

/** With `mustBeWhole`, a node also counts as missing if ACLs hide some of its instances. */
export async function readNode(dc: string, name: string, mustBeWhole = false): Promise<NodeDump | null> {
  const response = await request('GET', path`/v1/internal/ui/node/${name}`, { query: { dc }, accept: [404] });
  const isPartial =
    response.headers.get('X-Consul-Results-Filtered-By-ACLs') === 'true' || (settings.AclsEnabled && !token.get());
  return response.ok && !(mustBeWhole && isPartial) ? response.json() : null;
}

export const setWeights = (subject: Required<Subject>, Weights: Service['Weights']) =>
  hasLiveAgent(subject.checks)
    ? sendCommand(subject, 'set-weights', { Weights })
    : writeCatalog(subject, 'register', { SkipNodeUpdate: true, Service: { ...subject.service, Weights } });

/** A node that does not exist is created with the address of the instance. */
export function registerInstance(subject: Required<Subject>, ofAgent: { CheckPort: boolean; ServiceToken: string }) {
  const { Address, Port, Tags } = subject.service;
  return hasLiveAgent(subject.checks)
    ? sendCommand(subject, 'register', { Address, Port, Tags, ...ofAgent })
    : writeCatalog(subject, 'register', {
        Address,
        NodeMeta: { 'external-node': 'true' },
        SkipNodeUpdate: true,
        Service: subject.service,
      });
}

/** Forces the member out of the gossip pool first, because the leader would register a failed member again. */
export async function removeNode(subject: Subject) {
  if (hasAgent(subject.checks)) await sendCommand(subject, 'force-leave');
  await writeCatalog(subject, 'deregister', {});
}

/**
 * Sends the request directly to the agent that serves the web UI, which works without a leader. Returns false if the
 * subject belongs to another agent, another agent responded, or the service ID cannot appear in a path.
 */
async function tryThisAgent({ dc, node, service }: Subject, target: string, query: Query): Promise<boolean> {
  if (dc !== settings.LocalDatacenter || node.Node !== settings.NodeName || !fitsInPath(service?.ID ?? ''))
    return false;
  // Behind a load balancer, another agent may receive the request. The parameter makes that agent reject it.
  return (await request('PUT', target, { query: { ...query, 'praetor-agent': `${dc}/${node.Node}` }, accept: [409] }))
    .ok;
}

const sendCommand = ({ dc, node, service }: Subject, Action: string, fields: object = {}) =>
  request('PUT', '/v1/praetor/agent-command', {
    query: { dc },
    json: { Action, Node: node.Node, ServiceID: service?.ID, ServiceName: service?.Service, ...fields },
  });

const writeCatalog = ({ dc, node }: Subject, verb: 'register' | 'deregister', fields: object) =>
  request('PUT', `/v1/catalog/${verb}`, { json: { Datacenter: dc, Node: node.Node, ...fields } });
