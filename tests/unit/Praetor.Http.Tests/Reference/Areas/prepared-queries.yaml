title: Prepared queries
description: Store service lookups with filters and failover, and execute them by name.
notes: For a walkthrough, see [Use prepared queries](../../howto/use-prepared-queries.md).
operations:
  - id: createPreparedQuery
    call: POST /v1/query
    summary: Create a prepared query
    description: Stores a query that clients can execute through HTTP or DNS.
    permission: "`query:write` on the query's name."
    uses: [dc]
    body: PreparedQuery
    exampleBody: '{"Name": "nearest-web", "Service": {"Service": "web", "Failover": {"NearestN": 2}}}'
    responses:
      200: ObjectId; The ID of the new query.

  - id: listPreparedQueries
    call: GET /v1/query
    summary: List prepared queries
    description: Returns the definitions of the datacenter's prepared queries.
    permission: "`query:read`. The response omits what the token may not read."
    responses:
      200: list of PreparedQuery; The queries.

  - id: getPreparedQuery
    call: GET /v1/query/{query}
    summary: Read a prepared query
    description: Returns the definition of one prepared query.
    permission: "`query:read` on the query's name."
    uses: [dc, stale, consistent, max_stale, index, wait]
    example: /v1/query/$QUERY_ID
    parameters:
      query: string; The ID of the query.
    responses:
      200: list of PreparedQuery; A list with one query.
      404: text/plain; The query does not exist.

  - id: updatePreparedQuery
    call: PUT /v1/query/{query}
    summary: Update a prepared query
    description: Replaces the whole definition of a prepared query.
    permission: "`query:write` on the old name and on the new name."
    uses: [dc]
    example: /v1/query/$QUERY_ID
    parameters:
      query: string; The ID of the query.
    body: PreparedQuery
    exampleBody: '{"Name": "nearest-web", "Service": {"Service": "web", "OnlyPassing": true}}'
    responses:
      200: nothing; The request succeeded.

  - id: deletePreparedQuery
    call: DELETE /v1/query/{query}
    summary: Delete a prepared query
    description: Deletes the prepared query with the given ID.
    permission: "`query:write` on the query's name."
    uses: [dc]
    example: /v1/query/$QUERY_ID
    parameters:
      query: string; The ID of the query.
    responses:
      200: nothing; The request succeeded.

  - id: executePreparedQuery
    call: GET /v1/query/{query}/execute
    summary: Execute a prepared query
    description: >-
      Returns the healthy instances that the query selects. With `cached`, the `Cache-Control` header can set
      `max-age`, `must-revalidate` and `stale-if-error`.
    permission: >-
      `node:read` and `service:read` for each result. If the query has its own `Token`, the permissions of that token
      apply.
    uses: [dc, stale, consistent, max_stale, cached]
    example: /v1/query/nearest-web/execute?limit=3
    parameters:
      query: string; The ID or name of a query, or a name that a template matches.
      near: >-
        string; Sorts the instances by round-trip time from this node. `_agent` means the agent's node, and `_ip`
        means the node with the client's address.
      limit: int32; The maximum number of instances to return. By default, there is no limit.
      connect: boolean; With `true`, returns the service's sidecar proxies and mesh-native instances.
    responses:
      200: PreparedQueryExecuteResponse; The instances.
      404: text/plain; No query matches.

  - id: explainPreparedQuery
    call: GET /v1/query/{query}/explain
    summary: Explain a prepared query
    description: Shows which query a name selects and how a template is rendered, without executing the query.
    permission: "`query:read` on the query's name."
    uses: [dc, stale, consistent, max_stale]
    example: /v1/query/nearest-web/explain
    parameters:
      query: string; The ID or name of a query, or a name that a template matches.
    responses:
      200: PreparedQueryExplainResponse; The rendered query.
      404: text/plain; No query matches.
