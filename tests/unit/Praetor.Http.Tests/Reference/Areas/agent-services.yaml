title: Agent services
description: Register service instances with the local agent, and read their health.
notes: >-
  The agent copies its registrations to the [catalog](catalog.md). For a walkthrough, see [Register services and
  health checks](../../howto/register-services-and-checks.md).
operations:
  - id: registerService
    call: PUT /v1/agent/service/register
    summary: Register a service
    description: >-
      Adds a service instance and its health checks to the agent. A registration with an existing ID replaces that
      instance.
    permission: >-
      `service:write` on the service, on its sidecar, on a proxy's destination, and on any service whose instance or
      check is replaced. Proxy settings that run code or replace Envoy resources also need `mesh:write`.
      With `machines.restrict_remote_checks`, a request from another host also needs `node:write` for any check other
      than a TTL check or an alias check.
    parameters:
      replace-existing-checks: boolean; Removes the instance's existing checks that are not in this request.
    body: ServiceDefinition
    exampleBody: >-
      {"ID": "web-1", "Name": "web", "Port": 8080, "Check": {"HTTP": "http://localhost:8080/health", "Interval":
      "10s"}}
    responses:
      200: nothing; The request succeeded.

  - id: listAgentServices
    call: GET /v1/agent/services
    summary: List local services
    description: Returns the service instances that are registered with this agent.
    permission: "`service:read`. The response omits what the token may not read."
    responses:
      200: map of AgentService; The instances, by their IDs.

  - id: getAgentService
    call: GET /v1/agent/service/{id}
    summary: Read a local service
    description: >-
      Returns one service instance of this agent. A blocking query on this endpoint uses a hash instead of an index.
    permission: "`service:read` on the service."
    example: /v1/agent/service/web-1
    parameters:
      id: string; The ID of the service instance.
      hash: string; Waits until the instance's `ContentHash` differs from this value.
      wait: duration; The longest time to wait with `hash`. The default and the maximum are 10 minutes.
    responses:
      200: AgentService; The instance.
      404: text/plain; The agent has no such instance.

  - id: getAgentServiceHealth
    call: GET /v1/agent/health/service/id/{id}
    summary: Read the health of a local instance
    description: Reports the health of one instance as an HTTP status, for example for a load balancer.
    permission: "`service:read` on the service."
    example: /v1/agent/health/service/id/web-1
    parameters:
      id: string; The ID of the service instance.
      format: string; With `text`, the body is only the name of the state.
    responses:
      200: AgentServiceHealth or text/plain; All checks pass.
      404: AgentServiceHealth or text/plain; The agent has no such instance.
      429: AgentServiceHealth or text/plain; A check is in the warning state.
      503: AgentServiceHealth or text/plain; A check is critical, or maintenance mode is on.

  - id: listAgentServiceHealth
    call: GET /v1/agent/health/service/name/{service}
    summary: Read the health of a local service
    description: Reports the worst state among this agent's instances of a service as an HTTP status.
    permission: "`service:read` on the service."
    example: /v1/agent/health/service/name/web
    parameters:
      service: string; The name of the service.
      format: string; With `text`, the body is only the name of the state.
    responses:
      200: list of AgentServiceHealth or text/plain; All checks pass.
      404: list of AgentServiceHealth or text/plain; The agent has no instance of the service.
      429: list of AgentServiceHealth or text/plain; A check is in the warning state.
      503: list of AgentServiceHealth or text/plain; A check is critical, or maintenance mode is on.

  - id: setServiceMaintenance
    call: PUT /v1/agent/service/maintenance/{id}
    summary: Set the maintenance mode of a service
    description: >-
      Maintenance mode adds a critical check to the instance, so that DNS and queries for healthy instances omit the
      instance.
    permission: "`service:write` on the service."
    example: /v1/agent/service/maintenance/web-1?enable=true&reason=upgrade
    parameters:
      id: string; The ID of the service instance.
      enable: required boolean; Turns maintenance mode on or off.
      reason: string; A note that is stored with the maintenance check.
    responses:
      200: nothing; The request succeeded.

  - id: deregisterService
    call: PUT /v1/agent/service/deregister/{id}
    summary: Deregister a service
    description: Removes a service instance and its checks from the agent and from the catalog.
    permission: "`service:write` on the service."
    example: /v1/agent/service/deregister/web-1
    parameters:
      id: string; The ID of the service instance.
    responses:
      200: nothing; The request succeeded.
      404: text/plain; The agent has no such instance.
