title: Health
description: Find healthy service instances, and read the results of health checks.
operations:
  - id: listServiceHealth
    call: GET /v1/health/service/{service}
    summary: Find the instances of a service
    description: >-
      Returns the instances of a service with their nodes and checks. This is the usual endpoint for service
      discovery. Without `passing`, the response includes unhealthy instances.
    permission: "`node:read` and `service:read`. The response omits what the token may not read."
    example: /v1/health/service/web?passing
    parameters:
      service: string; The name of the service.
      passing: >-
        boolean; Returns only the instances whose checks are all passing. The parameter without a value means true.
      peer: string; Returns the instances that are imported from this cluster peer.
      sameness-group: >-
        string; Uses the first member of this sameness group that has an instance that is not critical. You cannot
        also set `peer`.
    responses:
      200: list of CheckServiceNode; The instances. The list is empty for an unknown service.

  - id: listMeshHealth
    call: GET /v1/health/connect/{service}
    summary: Find the mesh endpoints of a service
    description: >-
      Returns the proxies and mesh-native instances that accept service mesh traffic for a service, with their checks.
    permission: "`service:read` on the service. Each result also needs `node:read` and `service:read`."
    example: /v1/health/connect/web?passing
    parameters:
      service: string; The name of the service.
      passing: >-
        boolean; Returns only the instances whose checks are all passing. The parameter without a value means true.
      peer: string; Returns the instances that are imported from this cluster peer.
      sameness-group: >-
        string; Uses the first member of this sameness group that has an instance that is not critical. You cannot
        also set `peer`.
    responses:
      200: list of CheckServiceNode; The proxies and instances.

  - id: listIngressHealth
    call: GET /v1/health/ingress/{service}
    summary: Find the ingress gateways of a service
    description: Returns the instances of the ingress gateways that expose a service, with their checks.
    permission: "`service:read` on the service. Each result also needs `node:read` and `service:read`."
    example: /v1/health/ingress/web
    parameters:
      service: string; The name of the service.
      passing: >-
        boolean; Returns only the instances whose checks are all passing. The parameter without a value means true.
      peer: string; A cluster peer. The result is then empty, because gateways do not expose imported services.
      sameness-group: >-
        string; Uses the first member of this sameness group that has a gateway that is not critical. Only the local
        cluster can have one. You cannot also set `peer`.
    responses:
      200: list of CheckServiceNode; The gateway instances.

  - id: listServiceChecks
    call: GET /v1/health/checks/{service}
    summary: List the checks of a service
    description: Returns the checks of all instances of a service, without the checks of their nodes.
    permission: "`node:read` and `service:read`. The response omits what the token may not read."
    example: /v1/health/checks/web
    parameters:
      service: string; The name of the service.
      peer: string; Returns the records that are imported from this cluster peer, instead of the local records.
    responses:
      200: list of HealthCheck; The checks.

  - id: listNodeChecks
    call: GET /v1/health/node/{node}
    summary: List the checks of a node
    description: Returns the checks of a node and of the service instances on the node.
    permission: "`node:read` and `service:read`. The response omits what the token may not read."
    example: /v1/health/node/node-1
    parameters:
      node: string; The name of the node.
      peer: string; Returns the records that are imported from this cluster peer, instead of the local records.
    responses:
      200: list of HealthCheck; The checks.

  - id: listChecksInState
    call: GET /v1/health/state/{state}
    summary: List checks by state
    description: Returns all checks in the datacenter that have the given state.
    permission: "`node:read` and `service:read`. The response omits what the token may not read."
    example: /v1/health/state/critical
    parameters:
      state: string; The state, which is `passing`, `warning`, `critical` or `any`.
      peer: string; Returns the records that are imported from this cluster peer, instead of the local records.
    responses:
      200: list of HealthCheck; The checks.

  - id: getExternalChecks
    call: GET /v1/praetor/external-checks
    summary: Read the setting for external checks
    description: >-
      Returns the networks that the servers may probe, and all checks that have an HTTP or TCP definition in the catalog.
      Consul does not have this endpoint.
    permission: "`operator:read`. The response omits the checks for which the token lacks `node:read` or `service:read`."
    responses:
      200: ExternalCheckReport; The networks and the checks.

  - id: setExternalChecks
    call: PUT /v1/praetor/external-checks
    summary: Turn external checks on or off
    description: >-
      Replaces the list of up to 1,000 networks that the servers may probe. While the list is not empty, the leader runs
      the HTTP and TCP checks of nodes whose metadata `external-node` is `true`, and a new or changed HTTP or TCP
      definition in the catalog needs `node:write`. This needs cluster version 1. Consul does not have this endpoint.
    permission: "`operator:write`."
    uses: [dc]
    body: ExternalCheckSetting
    exampleBody: '{"Networks": ["10.20.0.0/16"]}'
    responses:
      200: boolean; The request succeeded. The body is always `true`.
