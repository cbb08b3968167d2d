title: Catalog
description: List the datacenters, nodes and services, and register external nodes.
notes: >-
  The catalog endpoints return instances regardless of their health. To find healthy instances, use the [health
  API](health.md).
operations:
  - id: registerInCatalog
    call: PUT /v1/catalog/register
    summary: Register in the catalog
    description: >-
      Writes a node, and optionally a service instance and checks, directly to the catalog. Use this endpoint for
      nodes without an agent, because an agent's anti-entropy sync undoes such changes to its own node. Select a
      datacenter in the body, not with `dc`.
    permission: >-
      `node:write` to create or change the node or a node check. `service:write` on each service that is added or
      replaced, and on a proxy's destination.
    body: RegisterRequest
    exampleBody: '{"Node": "db-1", "Address": "10.0.0.9", "Service": {"Service": "db", "Port": 5432}}'
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: listDatacenters
    call: GET /v1/catalog/datacenters
    summary: List datacenters
    description: Returns the names of all known datacenters.
    permission: None.
    responses:
      200: list of string; The names.

  - id: listNodes
    call: GET /v1/catalog/nodes
    summary: List nodes
    description: Returns the nodes of the datacenter.
    permission: "`node:read`. The response omits what the token may not read."
    parameters:
      peer: string; Returns the records that are imported from this cluster peer, instead of the local records.
    responses:
      200: list of Node; The nodes.

  - id: listServices
    call: GET /v1/catalog/services
    summary: List services
    description: >-
      Returns the name and the tags of each service. A filter uses the fields of `/v1/catalog/service`, for example
      `ServiceName`.
    permission: "`service:read`. The response omits what the token may not read."
    parameters:
      peer: string; Returns the records that are imported from this cluster peer, instead of the local records.
    responses:
      200: map of list of string; The tags of each service, by service name.

  - id: listServiceInstances
    call: GET /v1/catalog/service/{service}
    summary: List the instances of a service
    description: Returns all instances of a service with their nodes, including unhealthy instances.
    permission: "`node:read` and `service:read`. The response omits what the token may not read."
    example: /v1/catalog/service/db
    parameters:
      service: string; The name of the service.
      peer: string; Returns the instances that are imported from this cluster peer.
    responses:
      200: list of ServiceNode; The instances. The list is empty for an unknown service.

  - id: listMeshInstances
    call: GET /v1/catalog/connect/{service}
    summary: List the mesh endpoints of a service
    description: Returns the proxies and mesh-native instances that accept service mesh traffic for a service.
    permission: "`node:read` and `service:read`. The response omits what the token may not read."
    example: /v1/catalog/connect/db
    parameters:
      service: string; The name of the service.
      peer: string; Returns the instances that are imported from this cluster peer.
    responses:
      200: list of ServiceNode; The proxies and instances.

  - id: getNode
    call: GET /v1/catalog/node/{node}
    summary: Read a node
    description: Returns a node and a map of its service instances. A filter selects among the instances.
    permission: "`node:read` and `service:read`. The response omits what the token may not read."
    example: /v1/catalog/node/db-1
    parameters:
      node: string; The name of the node.
      peer: string; Returns the records that are imported from this cluster peer, instead of the local records.
    responses:
      200: nullable NodeServices; The node, or null if the node does not exist.

  - id: listNodeServices
    call: GET /v1/catalog/node-services/{node}
    summary: List the services of a node
    description: Returns a node and a list of its service instances. A filter selects among the instances.
    permission: "`node:read` and `service:read`. The response omits what the token may not read."
    example: /v1/catalog/node-services/db-1
    parameters:
      node: string; The name of the node.
      peer: string; Returns the records that are imported from this cluster peer, instead of the local records.
    responses:
      200: NodeServiceList; The node and its instances.

  - id: listGatewayServices
    call: GET /v1/catalog/gateway-services/{gateway}
    summary: List the services of a gateway
    description: Returns the services that config entries link to a gateway.
    permission: "`service:read` on the gateway and on each listed service."
    example: /v1/catalog/gateway-services/ingress
    parameters:
      gateway: string; The service name of the gateway.
      peer: string; Must be empty, because a cluster peer does not export the services of its gateways.
    responses:
      200: list of GatewayService; The links between the gateway and its services.

  - id: deregisterFromCatalog
    call: PUT /v1/catalog/deregister
    summary: Deregister from the catalog
    description: >-
      Removes a node, a service instance or a check from the catalog. If an agent still has the registration, its next
      anti-entropy sync restores the registration. Select a datacenter in the body, not with `dc`.
    permission: >-
      `node:write` on the node. For an instance or its check, `service:write` on the service is also sufficient.
    body: DeregisterRequest
    exampleBody: '{"Node": "db-1", "ServiceID": "db"}'
    responses:
      200: boolean; The request succeeded. The body is always `true`.
