title: Intentions
description: Allow and deny connections between services in the service mesh.
notes: >-
  Intentions are stored in [`service-intentions`](../config-entries/service-intentions.md) config entries. In an ACL
  policy, the `intentions` field of a `service` rule grants `intention:read` or `intention:write`. For a walkthrough,
  see [Allow and deny with intentions](../../howto/allow-and-deny-with-intentions.md).
operations:
  - id: putIntention
    call: PUT /v1/connect/intentions/exact
    summary: Write an intention
    description: >-
      Creates or replaces the intention from one source to one destination. The destination's other intentions are
      kept.
    permission: "`intention:write` on the destination."
    uses: []
    example: /v1/connect/intentions/exact?source=web&destination=db
    parameters:
      source: required string; The name of the source service, or `*`.
      destination: required string; The name of the destination service, or `*`.
    body: Intention
    exampleBody: '{"Action": "allow"}'
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: getIntention
    call: GET /v1/connect/intentions/exact
    summary: Read an intention
    description: >-
      Returns the intention with exactly this source and destination. Write a source in a cluster peer as
      `peer:PEER/SERVICE`.
    permission: "`intention:read` on the source or on the destination."
    example: /v1/connect/intentions/exact?source=web&destination=db
    parameters:
      source: required string; The name of the source service, or `*`.
      destination: required string; The name of the destination service, or `*`.
    responses:
      200: Intention; The intention.
      404: text/plain; The intention does not exist.

  - id: deleteIntention
    call: DELETE /v1/connect/intentions/exact
    summary: Delete an intention
    description: Deletes the intention with exactly this source and destination.
    permission: "`intention:write` on the destination."
    uses: []
    example: /v1/connect/intentions/exact?source=web&destination=db
    parameters:
      source: required string; The name of the source service, or `*`.
      destination: required string; The name of the destination service, or `*`.
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: listIntentions
    call: GET /v1/connect/intentions
    summary: List intentions
    description: Returns all intentions that the token may read.
    permission: "`intention:read` on the source or on the destination."
    responses:
      200: list of Intention; The intentions.

  - id: matchIntentions
    call: GET /v1/connect/intentions/match
    summary: List the intentions that apply to a service
    description: Returns the intentions that match a service, including wildcard intentions, in order of precedence.
    permission: "`intention:read` on each named service."
    example: /v1/connect/intentions/match?by=destination&name=db
    parameters:
      by: required string; The side to match, which is `source` or `destination`.
      name: required list of string; The name of a service. Repeat the parameter for several services.
    responses:
      200: >-
        map of nullable list of Intention; The intentions, by service name. A service without intentions has the value
        null.

  - id: checkIntention
    call: GET /v1/connect/intentions/check
    summary: Test whether a connection is allowed
    description: >-
      Evaluates the intentions and the default policy for a connection. An intention with HTTP permissions counts as a
      denial.
    permission: "`service:read` on the destination."
    example: /v1/connect/intentions/check?source=web&destination=db
    parameters:
      source: required string; The name of the source service.
      destination: required string; The name of the destination service.
      source-type: string; The type of the source. The default and only type is `consul`.
    responses:
      200: IntentionCheckResponse; The decision.

  - id: authorizeConnection
    call: POST /v1/agent/connect/authorize
    summary: Authorize an incoming connection
    description: >-
      Evaluates the agent's cached intentions for a mesh-native application or a custom proxy. Verify the client's
      certificate before you call this endpoint. An intention with HTTP permissions counts as a denial.
    permission: "`service:write` on the target service."
    body: ConnectAuthorizeRequest
    exampleBody: '{"Target": "db", "ClientCertURI": "spiffe://example.consul/ns/default/dc/dc1/svc/web"}'
    responses:
      200: ConnectAuthorizeResponse; The decision.

  - id: createIntentionWithId
    call: POST /v1/connect/intentions
    summary: Create an intention with an ID
    description: >-
      Creates an intention that is addressed by an ID. This legacy endpoint does not support `Permissions`. New
      clients should use `PUT /v1/connect/intentions/exact`.
    permission: "`intention:write` on the destination."
    uses: []
    body: Intention
    exampleBody: '{"SourceName": "web", "DestinationName": "cache", "Action": "allow"}'
    responses:
      200: ObjectId; The ID of the new intention.

  - id: getIntentionById
    call: GET /v1/connect/intentions/{id}
    summary: Read an intention by ID
    description: Returns an intention that was created with an ID.
    permission: "`intention:read` on the source or on the destination."
    example: /v1/connect/intentions/$INTENTION_ID
    parameters:
      id: string; The ID of the intention.
    responses:
      200: Intention; The intention.
      404: text/plain; The intention does not exist.

  - id: updateIntentionById
    call: PUT /v1/connect/intentions/{id}
    summary: Update an intention by ID
    description: Replaces an intention that was created with an ID.
    permission: "`intention:write` on the destination."
    uses: []
    example: /v1/connect/intentions/$INTENTION_ID
    parameters:
      id: string; The ID of the intention.
    body: Intention
    exampleBody: '{"SourceName": "web", "DestinationName": "cache", "Action": "deny"}'
    responses:
      200: ObjectId; The intention was updated.

  - id: deleteIntentionById
    call: DELETE /v1/connect/intentions/{id}
    summary: Delete an intention by ID
    description: Deletes an intention that was created with an ID.
    permission: "`intention:write` on the destination."
    uses: []
    example: /v1/connect/intentions/$INTENTION_ID
    parameters:
      id: string; The ID of the intention.
    responses:
      200: boolean; The request succeeded. The body is always `true`.
