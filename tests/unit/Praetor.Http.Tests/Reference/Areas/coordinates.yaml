title: Network coordinates
description: Read the coordinates that estimate the round-trip time between nodes.
notes: These endpoints return status 401 if the agent has `disable_coordinates` set.
operations:
  - id: listDatacenterCoordinates
    call: GET /v1/coordinate/datacenters
    summary: List WAN coordinates
    description: Returns the coordinates of the servers in the WAN gossip pool.
    permission: None.
    responses:
      200: list of DatacenterMap; The coordinates, grouped by datacenter.

  - id: listNodeCoordinates
    call: GET /v1/coordinate/nodes
    summary: List LAN coordinates
    description: Returns the coordinates of the datacenter's nodes.
    permission: "`node:read`. The response omits what the token may not read."
    parameters:
      segment: string; Returns only the coordinates in this network segment.
    responses:
      200: list of Coordinate; The coordinates.

  - id: getNodeCoordinates
    call: GET /v1/coordinate/node/{node}
    summary: Read the coordinates of a node
    description: Returns the LAN coordinates of one node.
    permission: "`node:read` on the node."
    example: /v1/coordinate/node/node-1
    parameters:
      node: string; The name of the node.
      segment: string; Returns only the coordinates in this network segment.
    responses:
      200: list of Coordinate; The coordinates.
      404: nothing; The node has no coordinate.

  - id: updateCoordinate
    call: PUT /v1/coordinate/update
    summary: Update the coordinate of a node
    description: >-
      Stores the coordinate of a node. Agents update their own coordinates, so only nodes without an agent need this
      endpoint.
    permission: "`node:write` on the node."
    body: CoordinateUpdateRequest
    exampleBody: '{"Node": "db-1", "Coord": {"Vec": [0, 0, 0, 0, 0, 0, 0, 0], "Error": 1.5, "Height": 0.001}}'
    responses:
      200: nothing; The request succeeded.
