title: Sessions
description: Create and renew the sessions that hold locks on keys.
notes: For a walkthrough, see [Use locks and elect a leader](../../howto/use-locks-and-elect-a-leader.md).
operations:
  - id: createSession
    call: PUT /v1/session/create
    summary: Create a session
    description: >-
      Creates a session that can lock keys. To create a session in another datacenter, send the request to a server.
    permission: "`session:write` on the session's node. With only `team:read`, the session belongs to the teams of the token."
    body: optional Session
    exampleBody: '{"Name": "leader-election", "TTL": "30s"}'
    responses:
      200: ObjectId; The ID of the new session.

  - id: renewSession
    call: PUT /v1/session/renew/{id}
    summary: Renew a session
    description: Restarts the session's time to live (TTL).
    permission: "`session:write` on the session's node, or `team:read` on the teams that own the session."
    example: /v1/session/renew/$SESSION_ID
    parameters:
      id: string; The ID of the session.
    responses:
      200: list of Session; A list that contains the renewed session.
      404: text/plain; The session does not exist, for example because it has expired.

  - id: getSession
    call: GET /v1/session/info/{id}
    summary: Read a session
    description: Returns the session with the given ID.
    permission: "`session:read` on the session's node, or `team:read` on the teams that own the session."
    example: /v1/session/info/$SESSION_ID
    parameters:
      id: string; The ID of the session.
    responses:
      200: >-
        list of Session; A list with one session. The list is empty if the session does not exist or the token may not
        read it.

  - id: listSessions
    call: GET /v1/session/list
    summary: List sessions
    description: Returns all sessions in the datacenter.
    permission: "`session:read`, or `team:read` for the sessions of a team. The response omits what the token may not read."
    responses:
      200: list of Session; The sessions.

  - id: listNodeSessions
    call: GET /v1/session/node/{node}
    summary: List the sessions of a node
    description: Returns the sessions that belong to one node.
    permission: "`session:read`, or `team:read` for the sessions of a team. The response omits what the token may not read."
    example: /v1/session/node/node-1
    parameters:
      node: string; The name of the node.
    responses:
      200: list of Session; The sessions.

  - id: destroySession
    call: PUT /v1/session/destroy/{id}
    summary: Destroy a session
    description: >-
      Invalidates the session. The session's `Behavior` determines whether its locked keys are released or deleted.
    permission: "`session:write` on the session's node, or `team:read` on the teams that own the session."
    example: /v1/session/destroy/$SESSION_ID
    parameters:
      id: string; The ID of the session.
    responses:
      200: boolean; The request succeeded. The body is always `true`.
