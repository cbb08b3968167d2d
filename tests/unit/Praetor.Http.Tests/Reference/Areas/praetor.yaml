title: Diagnostics and agent commands
description: >-
  Diagnose the cluster and the service mesh, search, and change registrations on other nodes. Consul does not have
  these endpoints.
notes: >-
  [How Praetor's own endpoints work](../praetor-api.md) explains where the data comes from and how complete it is.
  [The change stream](../change-stream.md) defines the events of `/v1/praetor/watch`.
operations:
  - id: getClusterStatus
    call: GET /v1/praetor/status
    summary: Check the cluster
    description: >-
      Examines the agent's own datacenter, and returns each problem with a remedy. `praetor status` prints this
      report.
    permission: "`agent:read` on the agent's node. The reports of the servers also need `operator:read`."
    parameters:
      format: >-
        string; With `prometheus`, the response has the findings, the health of the services and the traffic of the mesh
        as Prometheus metrics.
    responses:
      200: ClusterStatus or text/plain; The report.

  - id: listFindings
    call: GET /v1/praetor/findings
    summary: List the findings
    description: >-
      Returns the problems of a datacenter's services, nodes and calls, starting with the outages. The status includes
      these findings, and the web UI shows them on its overview.
    permission: >-
      None. A finding needs `service:read` and `node:read` for what it names. A finding about a proxy also needs
      `agent:read`, a finding about calls needs `intention:read`, and a finding about the CA or a lost server needs `operator:read`.
    parameters:
      stale: flag; Lets any server respond. Only the leader has the reports of agents and proxies.
    responses:
      200: list of Finding; The findings.

  - id: dismissFinding
    call: PUT /v1/praetor/findings/dismiss
    summary: Dismiss a finding
    description: Stops reporting a lost service, server or node. If there is no such finding, the request has no effect.
    permission: "`operator:write`, or `service:write` on the lost service."
    example: /v1/praetor/findings/dismiss?id=service-lost/web
    parameters:
      id: required string; The `ID` of the finding.
    responses:
      200: boolean; Always `true`.

  - id: getGossipHealth
    call: GET /v1/praetor/gossip
    summary: List suspected members
    description: >-
      Returns the members of the LAN gossip pool that this agent suspects of having failed. `/v1/agent/members` still
      shows those members as alive.
    permission: "`agent:read` on the agent's node, and `node:read` for each listed member."
    responses:
      200: GossipHealth; The suspected members.

  - id: getAgentLoad
    call: GET /v1/praetor/load/agent
    summary: Read the load of the agent
    description: Returns the agent's request rates and resource usage for the last hour.
    permission: "`agent:read` on the agent's node."
    responses:
      200: AgentLoad; The samples.

  - id: getLeaderLoad
    call: GET /v1/praetor/load/leader
    summary: Read the load of the leader
    description: Returns the leader's request rates, commit times and resource usage for the last hour.
    permission: "`operator:read`."
    responses:
      200: AgentLoad; The samples.

  - id: listBusyClients
    call: GET /v1/praetor/load/clients
    summary: List the busiest clients
    description: >-
      Returns the 20 busiest clients of this agent and of each server. A forwarded request counts at each agent on its
      path.
    permission: "`operator:read`."
    responses:
      200: list of AgentClients; This agent, and then the servers.

  - id: streamChanges
    call: GET /v1/praetor/watch
    summary: Stream changes
    description: >-
      Sends the state of a KV prefix or of a service's health as server-sent events, and then each change. Set either
      `prefix` or `service`.
    permission: >-
      The stream omits KV entries without `key:read`, and instances without `service:read` and `node:read`. With
      `acl.enable_key_list_policy`, the prefix needs `key:list`.
    example: /v1/praetor/watch?prefix=app/
    parameters:
      prefix: string; The KV prefix to follow. An empty value follows the whole KV store.
      service: string; The service whose instances to follow.
      cursor: string; Resumes after the event with this `id`. The header `Last-Event-ID` takes precedence.
    responses:
      200: text/event-stream; The events `reset`, `state`, `synced`, `change`, `heartbeat` and `error`.

  - id: listReaders
    call: GET /v1/praetor/readers
    summary: List the readers of a key or service
    description: >-
      Returns the clients that have requested a key or a service from this agent or from a server in the last 15
      minutes. Set either `key` or `service`.
    permission: >-
      `agent:read` on the agent's node, and `key:read` on the key or `service:read` on the service. The field `Node`
      needs `node:read`.
    example: /v1/praetor/readers?service=web
    parameters:
      key: string; The key whose readers are listed.
      service: string; The service whose readers are listed.
    responses:
      200: ReaderList; The readers.

  - id: getClusterVersion
    call: GET /v1/praetor/cluster-version
    summary: Read the cluster version
    description: Returns the cluster version, which determines the features that the servers accept.
    permission: "`operator:read`. The names of records in `Conflicts` need `acl:write`."
    responses:
      200: ClusterVersionStatus; The version and its limits.

  - id: holdClusterVersion
    call: PUT /v1/praetor/cluster-version/hold
    summary: Hold the cluster version
    description: >-
      Lowers the cluster to a version, holds it there, and makes every server take a snapshot. The request fails if a
      stored record uses a feature of a higher version.
    permission: "`operator:write`."
    example: /v1/praetor/cluster-version/hold?version=1
    parameters:
      version: >-
        required string; The cluster version to hold, which must not be above the current version. A Consul release,
        such as `1.22.1`, holds version 0 with the features of that release.
    responses:
      200: boolean; Always `true`.

  - id: releaseClusterVersion
    call: PUT /v1/praetor/cluster-version/release
    summary: Release the cluster version
    description: Releases the hold, so that the leader raises the version as far as all servers support it.
    permission: "`operator:write`."
    responses:
      200: boolean; Always `true`.

  - id: compareServerStates
    call: PUT /v1/praetor/state-hash
    summary: Compare the states of the servers
    description: >-
      Writes a Raft log entry at which every server hashes its state. Different hashes mean that the states have
      diverged.
    permission: "`operator:write`."
    responses:
      200: StateComparison; The hash of each server.

  - id: checkDowngrade
    call: GET /v1/praetor/downgrade-check
    summary: Check whether you can return to Consul
    description: >-
      Returns the stored objects that use features that a Consul release does not have, and the access rules that it
      would not enforce.
    permission: "`acl:write`."
    parameters:
      consul: string; The Consul release to which you return, such as `1.22.1`. The default is `1.16`.
    responses:
      200: list of DowngradeObstacle; The objects to change or delete before a downgrade.

  - id: listAgentProxies
    call: GET /v1/praetor/proxies
    summary: List the proxies of the agent
    description: Returns the agent's proxies, and reports whether each proxy has its current configuration.
    permission: "`agent:read` on the agent's node. Each listed proxy needs `node:read` and `service:read`."
    responses:
      200: list of ProxyStatus; The proxies.

  - id: listMeshProxies
    call: GET /v1/praetor/mesh/proxies
    summary: List the proxies of the datacenter
    description: >-
      Returns the proxies that all agents have reported to the leader, with up to three notes for each proxy.
    permission: "`agent:read`, `node:read` and `service:read`. The response omits what the token may not read."
    responses:
      200: list of ProxyStatus; The proxies.

  - id: explainCall
    call: GET /v1/praetor/mesh/explain
    summary: Explain a call between two services
    description: >-
      Checks the conditions that a call in the service mesh depends on, without sending traffic. `praetor troubleshoot
      call` prints this result.
    permission: "`service:read` on both services. Examining their instances also needs `node:read`."
    example: /v1/praetor/mesh/explain?source=web&destination=db
    parameters:
      source: required string; The name of the source service.
      destination: required string; The name of the destination service.
    responses:
      200: CallExplanation; The result of each condition.

  - id: getMeshTopology
    call: GET /v1/praetor/mesh/topology
    summary: Read the mesh topology
    description: Returns the services of the service mesh and the connections between them within one datacenter.
    permission: >-
      `node:read` and `service:read` for instances, and `intention:read` for intentions. The response omits what the
      token may not read.
    responses:
      200: MeshTopology; The topology.

  - id: getServiceTraffic
    call: GET /v1/praetor/mesh/traffic
    summary: Read the traffic of a service
    description: >-
      Returns the rates and the latency of the calls to one service during the last hour, as the built-in proxies have
      reported them to the leader. An interval without reports has no sample. This endpoint is beta, so its response can
      change in a minor release.
    permission: >-
      `service:read` and `intention:read` on the service. The response omits the calls of the downstream services that
      the token may not read.
    example: /v1/praetor/mesh/traffic?service=db
    parameters:
      service: required string; The name of the destination service.
      source: string; Selects the calls of one downstream service.
      subset: string; Selects the calls to one subset of the service.
    responses:
      200: ServiceTraffic; The history of the calls.

  - id: getCatalogSummary
    call: GET /v1/praetor/summary
    summary: Summarize and search the catalog
    description: >-
      Counts the services, instances and nodes in each health state, and lists the least healthy services and nodes.
      Data from cluster peers is not included.
    permission: "`node:read` and `service:read`. The response omits what the token may not read."
    example: /v1/praetor/summary?services=10&nodes=10
    parameters:
      services: int32; The number of services to list, up to 2,000. The default is 0.
      nodes: int32; The number of nodes to list, up to 2,000. The default is 0.
      search: >-
        string; Words that each listed service or node must contain, with up to 256 characters in total. The search
        does not affect the counts.
    responses:
      200: CatalogSummary; The summary.

  - id: searchKeys
    call: GET /v1/praetor/keys
    summary: Search the KV store
    description: Returns the first 2,000 KV entries that meet all given conditions.
    permission: "`key:read` for each result. With `acl.enable_key_list_policy`, also `key:list` on the empty prefix."
    example: /v1/praetor/keys?contains=blue
    parameters:
      locked: flag; Returns only the keys that a session has locked.
      contains: string; Returns only the keys whose value contains this text of up to 256 characters.
    responses:
      200: list of DirEntry; The KV entries, without their values.

  - id: getDrain
    call: GET /v1/praetor/drain
    summary: Read the progress of a drain
    description: Returns the maintenance mode and the open requests of a service instance of this agent, or of its node.
    permission: "`service:write` for an instance, or `node:write` for the node."
    parameters:
      service: string; The ID of the instance. The default is the whole node.
    responses:
      200: DrainState; The progress.

  - id: runDrainChecks
    call: PUT /v1/praetor/drain/checks
    summary: Run the checks of a drain
    description: >-
      Runs the health checks of an instance, its sidecar and its node now, and waits for their results. Each check runs
      at most once per second. For a TTL check, the last report counts. Alias and maintenance checks are left out.
    permission: "`service:write` for an instance, or `node:write` for the node."
    parameters:
      service: string; The ID of the instance. The default is all instances that are not in their own maintenance mode.
    responses:
      200: list of FailingCheck; The checks whose new result or whose status is critical.

  - id: sendAgentCommand
    call: PUT /v1/praetor/agent-command
    summary: Change a registration on another node
    description: >-
      Sends a command through the servers to the running agent of any node, and waits until that agent has applied the
      command.
    permission: >-
      `service:write` and `node:read` to change an instance. `register` also needs `node:write`. Node maintenance
      needs only `node:write`, and `force-leave` needs `operator:write`. `drain` needs no `node:read` for an instance
      that is in the catalog.
    body: AgentCommand
    exampleBody: >-
      {"Action": "set-weights", "Node": "node-1", "ServiceID": "web-1", "ServiceName": "web", "Weights": {"Passing":
      5, "Warning": 1}}
    responses:
      200: boolean; The request succeeded. The body is always `true`.
