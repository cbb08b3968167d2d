title: Agent checks
description: Register health checks with the local agent, and update time to live (TTL) checks.
notes: For a walkthrough, see [Register services and health checks](../../howto/register-services-and-checks.md).
operations:
  - id: registerCheck
    call: PUT /v1/agent/check/register
    summary: Register a check
    description: >-
      Adds a health check to the agent. The field that you set determines the type of the check, for example `HTTP`,
      `TCP` or `TTL`. Set `ServiceID` to attach the check to a service instance.
    permission: >-
      `service:write` on the check's service, or `node:write` for a node check.
      With `machines.restrict_remote_checks`, a request from another host also needs `node:write` for any check other
      than a TTL check or an alias check.
    body: CheckDefinition
    exampleBody: '{"ID": "heartbeat", "Name": "Worker heartbeat", "TTL": "30s"}'
    responses:
      200: nothing; The request succeeded.

  - id: listAgentChecks
    call: GET /v1/agent/checks
    summary: List local checks
    description: Returns the checks that are registered with this agent, with their current states.
    permission: >-
      `service:read` for a service check, or `node:read` for a node check. The response omits the other checks.
    responses:
      200: map of HealthCheck; The checks, by their IDs.

  - id: passCheck
    call: PUT /v1/agent/check/pass/{id}
    summary: Mark a TTL check as passing
    description: Sets the check's state to `passing` and restarts its TTL.
    permission: "`service:write` on the check's service, or `node:write` for a node check."
    example: /v1/agent/check/pass/heartbeat
    parameters:
      id: string; The ID of the check.
      note: string; A message to store as the check's output.
    responses:
      200: nothing; The request succeeded.

  - id: warnCheck
    call: PUT /v1/agent/check/warn/{id}
    summary: Mark a TTL check as warning
    description: Sets the check's state to `warning` and restarts its TTL.
    permission: "`service:write` on the check's service, or `node:write` for a node check."
    example: /v1/agent/check/warn/heartbeat?note=slow
    parameters:
      id: string; The ID of the check.
      note: string; A message to store as the check's output.
    responses:
      200: nothing; The request succeeded.

  - id: failCheck
    call: PUT /v1/agent/check/fail/{id}
    summary: Mark a TTL check as critical
    description: Sets the check's state to `critical` and restarts its TTL.
    permission: "`service:write` on the check's service, or `node:write` for a node check."
    example: /v1/agent/check/fail/heartbeat
    parameters:
      id: string; The ID of the check.
      note: string; A message to store as the check's output.
    responses:
      200: nothing; The request succeeded.

  - id: updateCheck
    call: PUT /v1/agent/check/update/{id}
    summary: Update a TTL check
    description: Sets the check's state and output from the request body, and restarts its TTL.
    permission: "`service:write` on the check's service, or `node:write` for a node check."
    example: /v1/agent/check/update/heartbeat
    parameters:
      id: string; The ID of the check.
    body: CheckUpdate
    exampleBody: '{"Status": "passing", "Output": "12 jobs done"}'
    responses:
      200: nothing; The request succeeded.

  - id: deregisterCheck
    call: PUT /v1/agent/check/deregister/{id}
    summary: Deregister a check
    description: Stops the check, and removes it from the agent and from the catalog.
    permission: "`service:write` on the check's service, or `node:write` for a node check."
    example: /v1/agent/check/deregister/heartbeat
    parameters:
      id: string; The ID of the check.
    responses:
      200: nothing; The request succeeded.
