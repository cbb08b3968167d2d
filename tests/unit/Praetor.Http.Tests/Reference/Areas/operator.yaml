title: Operator
description: Manage the Raft peers, autopilot and the gossip encryption keys.
notes: >-
  See also [Recover a cluster](../../howto/recover-a-cluster.md) and [Encrypt gossip](../../howto/encrypt-gossip.md).
operations:
  - id: getRaftConfiguration
    call: GET /v1/operator/raft/configuration
    summary: Read the Raft configuration
    description: Returns the Raft peers and their roles. If the cluster has no leader, set `stale`.
    permission: "`operator:read`."
    responses:
      200: RaftConfiguration; The Raft peers.

  - id: transferLeader
    call: POST /v1/operator/raft/transfer-leader
    summary: Transfer the leadership
    description: Makes another voting server the leader.
    permission: "`operator:write`."
    parameters:
      id: string; The ID of the new leader. By default, the current leader chooses a server.
    responses:
      200: LeaderTransfer; The leadership was transferred.

  - id: removeRaftPeer
    call: DELETE /v1/operator/raft/peer
    summary: Remove a Raft peer
    description: >-
      Removes a server from the Raft configuration. The cluster must have a leader. Set either `id` or `address`.
    permission: "`operator:write`."
    example: /v1/operator/raft/peer?address=10.0.0.3:8300
    parameters:
      id: string; The ID of the server.
      address: string; The IP address and RPC port of the server.
    responses:
      200: nothing; The request succeeded.

  - id: getAutopilotConfiguration
    call: GET /v1/operator/autopilot/configuration
    summary: Read the autopilot configuration
    description: Returns the settings by which the leader promotes new servers and removes dead servers.
    permission: "`operator:read`."
    responses:
      200: AutopilotConfig; The configuration.

  - id: setAutopilotConfiguration
    call: PUT /v1/operator/autopilot/configuration
    summary: Change the autopilot configuration
    description: Replaces the whole configuration. A field that you omit is reset to its default.
    permission: "`operator:write`."
    uses: [dc]
    parameters:
      cas: uint64; Writes only if the configuration's `ModifyIndex` equals this number.
    body: AutopilotConfig
    exampleBody: '{"CleanupDeadServers": true, "MinQuorum": 3}'
    responses:
      200: boolean; The body is `false` if the condition of `cas` was not met.

  - id: getAutopilotHealth
    call: GET /v1/operator/autopilot/health
    summary: Read the health of the servers
    description: Reports whether the leader considers each server healthy.
    permission: "`operator:read`."
    responses:
      200: AutopilotHealth; All servers are healthy.
      429: text/plain; A server is unhealthy. The body contains the same JSON as for status 200.

  - id: getAutopilotState
    call: GET /v1/operator/autopilot/state
    summary: Read the autopilot state
    description: Returns the health and the role of each server. The status is 200 even if a server is unhealthy.
    permission: "`operator:read`."
    responses:
      200: AutopilotReport; The state.

  - id: listGossipKeys
    call: GET /v1/operator/keyring
    summary: List gossip keys
    description: Asks the members of all gossip pools which encryption keys they have.
    permission: "`keyring:read`."
    parameters:
      relay-factor: >-
        int32; The number of other members, from 0 to 5, through which each member also sends its reply. The default
        is 0.
      local-only: boolean; With `true`, queries only the local datacenter.
    responses:
      200: list of KeyringResponse; One result for each gossip pool.

  - id: installGossipKey
    call: POST /v1/operator/keyring
    summary: Install a gossip key
    description: Adds a key to all members. The members can then decrypt messages with the key.
    permission: "`keyring:write`."
    parameters:
      relay-factor: >-
        int32; The number of other members, from 0 to 5, through which each member also sends its reply. The default
        is 0.
    body: KeyringKey
    exampleBody: '{"Key": "YOUR_NEW_KEY"}'
    responses:
      200: nothing; The request succeeded.

  - id: useGossipKey
    call: PUT /v1/operator/keyring
    summary: Change the primary gossip key
    description: Makes all members encrypt with the given key. Install the key first.
    permission: "`keyring:write`."
    parameters:
      relay-factor: >-
        int32; The number of other members, from 0 to 5, through which each member also sends its reply. The default
        is 0.
    body: KeyringKey
    exampleBody: '{"Key": "YOUR_NEW_KEY"}'
    responses:
      200: nothing; The request succeeded.

  - id: removeGossipKey
    call: DELETE /v1/operator/keyring
    summary: Remove a gossip key
    description: Removes a key from all members. You cannot remove the primary key.
    permission: "`keyring:write`."
    parameters:
      relay-factor: >-
        int32; The number of other members, from 0 to 5, through which each member also sends its reply. The default
        is 0.
    body: KeyringKey
    exampleBody: '{"Key": "YOUR_OLD_KEY"}'
    responses:
      200: nothing; The request succeeded.

  - id: getUsage
    call: GET /v1/operator/usage
    summary: Count nodes and services
    description: Returns the number of nodes, services and service instances.
    permission: "`operator:read`."
    parameters:
      global: flag; Includes all known datacenters.
    responses:
      200: UsageReply; The counts.
