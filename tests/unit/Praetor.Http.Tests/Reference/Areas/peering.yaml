title: Cluster peering
description: Connect independent clusters, and list the services that they share.
notes: For a walkthrough, see [Peer two clusters](../../howto/peer-two-clusters.md).
operations:
  - id: generatePeeringToken
    call: POST /v1/peering/token
    summary: Generate a peering token
    description: >-
      Creates a pending peering, and returns the token with which the other cluster establishes the peering. The
      servers need a gRPC port with TLS.
    permission: "`peering:write`."
    body: PeeringParameters
    exampleBody: '{"PeerName": "west"}'
    responses:
      200: PeeringTokenReply; The peering token.

  - id: establishPeering
    call: POST /v1/peering/establish
    summary: Establish a peering
    description: Makes this cluster dial the cluster that generated the peering token.
    permission: "`peering:write`."
    body: PeeringParameters
    exampleBody: '{"PeerName": "east", "PeeringToken": "YOUR_PEERING_TOKEN"}'
    responses:
      200: map of any; An empty object.

  - id: getPeering
    call: GET /v1/peering/{name}
    summary: Read a peering
    description: Returns a peering with the state of its connection.
    permission: "`peering:read`."
    example: /v1/peering/west
    parameters:
      name: string; This cluster's name for the peer.
    responses:
      200: PeeringDetails; The peering.
      404: text/plain; The peering does not exist.

  - id: listPeerings
    call: GET /v1/peerings
    summary: List peerings
    description: Returns all peerings of the agent's datacenter.
    permission: "`peering:read`."
    responses:
      200: list of PeeringDetails; The peerings.

  - id: deletePeering
    call: DELETE /v1/peering/{name}
    summary: Delete a peering
    description: >-
      Marks the peering for deletion. The leader then removes the imported data and the peering in the background.
    permission: "`peering:write`."
    uses: []
    example: /v1/peering/west
    parameters:
      name: string; This cluster's name for the peer.
    responses:
      200: nothing; The request succeeded.

  - id: listExportedServices
    call: GET /v1/exported-services
    summary: List exported services
    description: >-
      Returns the services of the `exported-services` config entry, with wildcards and sameness groups expanded. A
      blocking query returns only when that config entry changes.
    permission: "`mesh:read`."
    responses:
      200: list of ResolvedExportedService; The services and their consumers.

  - id: listImportedServices
    call: GET /v1/imported-services
    summary: List imported services
    description: >-
      Returns the services that cluster peers export to this cluster. A service is listed once for each peer from which
      it has at least one instance.
    permission: "`service:read` and `node:read` on all names, or `service:write` on any service. Without these permissions, the list is empty."
    responses:
      200: list of ImportedServiceName; The services and their peers, sorted by name and then by peer.
