title: Status
description: Find the Raft leader and the Raft peers.
operations:
  - id: getLeader
    call: GET /v1/status/leader
    summary: Read the leader
    description: Returns the RPC address of the datacenter's leader.
    permission: None.
    responses:
      200: string; An address such as `10.0.0.1:8300`. The string is empty if there is no leader.

  - id: listRaftPeers
    call: GET /v1/status/peers
    summary: List the Raft peers
    description: Returns the RPC addresses of the datacenter's Raft peers.
    permission: None.
    responses:
      200: list of string; The addresses.
