import { request } from '../api/client';
import { settings } from '../api/settings';
import { path } from '../api/url';
import { hasAgent } from '../catalog/instances';
import type { CatalogNode, Check } from '../catalog/types';
import { maintenanceCheckId } from '../health/health';

/** A node or, with a service id, an instance on it. */
export interface Subject {
  dc: string;
  node: CatalogNode;
  serviceId?: string;
  checks: readonly Check[];
}

/**
 * Where a registration can be changed. An agent owns the registrations of its node, and its anti-entropy undoes
 * what others write about that node to the catalog. The console can reach only the agent that serves it.
 */
export function ownerOf({ dc, node, checks }: Subject): 'thisAgent' | 'otherAgent' | 'catalog' {
  if (dc === settings.LocalDatacenter && node.Node === settings.NodeName) return 'thisAgent';
  return hasAgent(checks) ? 'otherAgent' : 'catalog';
}

/** Behind a load balancer another agent may get the request. This parameter makes that agent refuse it. */
const onlyThisAgent = { 'praetor-agent': `${settings.LocalDatacenter}/${settings.NodeName}` };

export function setMaintenance(subject: Subject, isEnabled: boolean, reason: string) {
  const { dc, node, serviceId } = subject;
  if (ownerOf(subject) === 'thisAgent') {
    const target = serviceId ? path`/v1/agent/service/maintenance/${serviceId}` : '/v1/agent/maintenance';
    return request('PUT', target, { query: { enable: String(isEnabled), reason, ...onlyThisAgent } });
  }
  const CheckID = maintenanceCheckId(serviceId);
  if (!isEnabled)
    return request('PUT', '/v1/catalog/deregister', { json: { Datacenter: dc, Node: node.Node, CheckID } });

  // The check that an agent would register. Unlike a registration, a transaction does not recreate a node that was just removed.
  const Name = `${serviceId ? 'Service' : 'Node'} Maintenance Mode`;
  const Check = { Node: node.Node, CheckID, ServiceID: serviceId, Name, Notes: reason, Status: 'critical' };
  return request('PUT', '/v1/txn', { query: { dc }, json: [{ Check: { Verb: 'set', Check } }] });
}

export function deregisterInstance(subject: Required<Subject>) {
  const { dc, node, serviceId } = subject;
  return ownerOf(subject) === 'thisAgent'
    ? request('PUT', path`/v1/agent/service/deregister/${serviceId}`, { query: onlyThisAgent })
    : request('PUT', '/v1/catalog/deregister', { json: { Datacenter: dc, Node: node.Node, ServiceID: serviceId } });
}
