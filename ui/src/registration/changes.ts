import { messageOf } from '../api/ApiError';
import { request } from '../api/client';
import { settings } from '../api/settings';
import { path, type Query } from '../api/url';
import { hasAgent, hasLiveAgent } from '../catalog/instances';
import type { CatalogNode, Check, Service } from '../catalog/types';
import { maintenanceCheckId } from '../health/health';
import { fitsInPath } from '../kv/store/names';

// A running agent owns the registrations of its node, and its anti-entropy undoes what others write about that node to the
// catalog. So it gets a command through the servers. For any other node the console writes to the catalog.

/** A node or, with a service, an instance on it. */
export interface Subject {
  dc: string;
  node: Pick<CatalogNode, 'Node'>;
  service?: Service;
  checks: readonly Check[];
}

/** The node's agent or the leader is one of Consul, which knows no commands. */
export const isUnsupported = (error: unknown) =>
  /does not support agent commands|rpc: can't find /.test(messageOf(error));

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
  return hasLiveAgent(subject.checks)
    ? sendCommand(subject, 'deregister')
    : writeCatalog(subject, 'deregister', { ServiceID });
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

/** The leader would register a failed member again, so it leaves the gossip pool first. */
export async function removeNode(subject: Subject) {
  if (hasAgent(subject.checks)) await sendCommand(subject, 'force-leave');
  await writeCatalog(subject, 'deregister', {});
}

/** The agent that serves the console is asked directly, which needs no leader. False if another agent is meant, or has answered. */
async function tryThisAgent({ dc, node, service }: Subject, target: string, query: Query): Promise<boolean> {
  if (dc !== settings.LocalDatacenter || node.Node !== settings.NodeName || !fitsInPath(service?.ID ?? ''))
    return false;
  // Behind a load balancer another agent may get the request. The parameter makes that agent refuse it.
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
