title: Agent
description: Inspect and control the agent that receives the request.
notes: Separate pages describe the agent's [services](agent-services.md) and [health checks](agent-checks.md).
operations:
  - id: getAgent
    call: GET /v1/agent/self
    summary: Read the configuration and state
    description: Returns the agent's configuration, its gossip membership and its statistics.
    permission: "`agent:read` on the agent's node."
    parameters:
      grpc-ports: >-
        flag; Adds the response header `X-Praetor-Grpc-Ports` with the agent's gRPC ports, even if the token lacks the
        permission. Consul does not have this parameter.
    responses:
      200: AgentSelf; The agent's description.

  - id: getAgentVersion
    call: GET /v1/agent/version
    summary: Read the version
    description: Returns Praetor's revision and the Consul version that the agent reports to clients.
    permission: None.
    responses:
      200: AgentVersion; The version.

  - id: getAgentHost
    call: GET /v1/agent/host
    summary: Read information about the host
    description: Returns diagnostic information about the host's operating system, processors, memory and disk.
    permission: "`operator:read`."
    responses:
      200: map of any; The information, by topic.

  - id: listMembers
    call: GET /v1/agent/members
    summary: List gossip members
    description: Returns the members of the gossip pool as this agent sees them. The list can differ from the catalog.
    permission: "`node:read`. The response omits what the token may not read."
    parameters:
      wan: flag; Uses the WAN gossip pool, which only servers join. This flag needs a value, as in `wan=true`.
      segment: string; Only `_all` is accepted, because Praetor has no network segments.
    responses:
      200: nullable list of Member; The members. A client agent returns null for the WAN pool.

  - id: getMetrics
    call: GET /v1/agent/metrics
    summary: Read metrics
    description: >-
      Returns the agent's metrics for the latest interval. The Prometheus format needs a positive
      `telemetry.prometheus_retention_time`, and the body is empty without that setting.
    permission: "`agent:read` on the agent's node."
    parameters:
      format: string; With `prometheus`, the response has the text format of Prometheus.
    responses:
      200: Metrics or text/plain; The metrics.

  - id: streamMetrics
    call: GET /v1/agent/metrics/stream
    summary: Stream metrics
    description: Sends the metrics at the end of each interval until the client disconnects.
    permission: "`agent:read` on the agent's node."
    responses:
      200: >-
        application/octet-stream; A stream of JSON objects in the format of `/v1/agent/metrics`. The response has no
        `Content-Type` header.

  - id: streamLogs
    call: GET /v1/agent/monitor
    summary: Stream logs
    description: >-
      Sends the agent's log lines until the client disconnects. If the client reads too slowly, a warning replaces the
      dropped lines.
    permission: "`agent:read` on the agent's node. A token with a `team` rule needs `agent:write`."
    example: /v1/agent/monitor?loglevel=debug
    parameters:
      loglevel: >-
        string; The lowest level to send, which is `trace`, `debug`, `info`, `warn` or `error`. The default is `info`.
      logjson: flag; Sends each line as a JSON object.
    responses:
      200: application/octet-stream; A stream of log lines. The response has no `Content-Type` header.

  - id: reloadAgent
    call: PUT /v1/agent/reload
    summary: Reload the configuration
    description: Reads the configuration files again, and applies the settings that can change without a restart.
    permission: "`agent:write` on the agent's node."
    responses:
      200: nothing; The request succeeded.

  - id: setNodeMaintenance
    call: PUT /v1/agent/maintenance
    summary: Set the maintenance mode of the node
    description: >-
      Maintenance mode adds a critical check to the node, so that DNS and queries for healthy instances omit all of
      the node's services.
    permission: "`node:write` on the agent's node."
    example: /v1/agent/maintenance?enable=true&reason=reboot
    parameters:
      enable: required boolean; Turns maintenance mode on or off.
      reason: string; A note that is stored with the maintenance check.
    responses:
      200: nothing; The request succeeded.

  - id: setAgentToken
    call: PUT /v1/agent/token/{kind}
    summary: Set an ACL token of the agent
    description: >-
      Replaces one of the ACL tokens that the agent itself uses. The token survives a restart only with
      `acl.enable_token_persistence`.
    permission: "`agent:write` on the agent's node."
    example: /v1/agent/token/dns
    parameters:
      kind: >-
        string; The token to set, which is `default`, `agent`, `agent_recovery`, `replication`,
        `config_file_service_registration` or `dns`.
    body: AgentToken
    exampleBody: '{"Token": "YOUR_SECRET_ID"}'
    responses:
      200: nothing; The request succeeded.

  - id: joinCluster
    call: PUT /v1/agent/join/{address}
    summary: Join a cluster
    description: Makes the agent join the gossip pool of another agent.
    permission: "`agent:write` on the agent's node."
    example: /v1/agent/join/10.0.0.2
    parameters:
      address: string; The address of the other agent, with an optional gossip port.
      wan: flag; Uses the WAN gossip pool, which only servers join. This flag needs a value, as in `wan=true`.
    responses:
      200: nothing; The request succeeded.

  - id: forceLeave
    call: PUT /v1/agent/force-leave/{node}
    summary: Force a failed member to leave
    description: Changes the state of a failed member to `left`. An agent that is still running joins again.
    permission: "`operator:write`."
    example: /v1/agent/force-leave/node-2
    parameters:
      node: string; The name of the node.
      prune: flag; Also removes the member from the list of members.
      wan: flag; Applies the request to the WAN gossip pool.
    responses:
      200: nothing; The request succeeded.

  - id: leaveCluster
    call: PUT /v1/agent/leave
    summary: Leave the cluster and shut down
    description: Makes the agent leave its gossip pools and exit. The agent responds after it has left the pools.
    permission: "`agent:write` on the agent's node."
    responses:
      200: nothing; The request succeeded.
