title: ACL tokens
description: Bootstrap the access control list (ACL) system, and manage ACL tokens.
notes: >-
  These endpoints return status 401 if ACLs are disabled. For a walkthrough, see [Secure a cluster with
  ACLs](../../howto/secure-with-acls.md).
operations:
  - id: bootstrapAcl
    call: PUT /v1/acl/bootstrap
    summary: Bootstrap ACLs
    description: >-
      Creates the first management token, which has all permissions. This request succeeds only once for a cluster.
    permission: None.
    body: optional AclBootstrapParameters
    exampleBody: "{}"
    responses:
      200: AclBootstrapToken; The management token.
      403: text/plain; The ACL system has already been bootstrapped.

  - id: createToken
    call: PUT /v1/acl/token
    summary: Create a token
    description: Creates an ACL token. The servers generate `AccessorID` and `SecretID` unless you set them.
    permission: "`acl:write`."
    body: AclToken
    exampleBody: '{"Description": "Token of web", "ServiceIdentities": [{"ServiceName": "web"}]}'
    responses:
      200: AclToken; The new token, with its secret ID.

  - id: getToken
    call: GET /v1/acl/token/{accessor}
    summary: Read a token
    description: Returns the token with the given accessor ID.
    permission: "`acl:read`. The secret ID is hidden without `acl:write`."
    example: /v1/acl/token/$ACCESSOR_ID
    parameters:
      accessor: string; The accessor ID of the token.
      expanded: flag; Adds the token's complete policies and roles, and the server's ACL defaults.
    responses:
      200: AclExpandedToken; The token. The fields from `ExpandedPolicies` on are present only with `expanded`.
      403: text/plain; The token does not exist, or the permission is missing.

  - id: getOwnToken
    call: GET /v1/acl/token/self
    summary: Read your own token
    description: Returns the token that the request is sent with.
    permission: Any valid token.
    responses:
      200: AclToken; The token.

  - id: listTokens
    call: GET /v1/acl/tokens
    summary: List tokens
    description: Returns the local and global ACL tokens.
    permission: "`acl:read`. The secret IDs are hidden without `acl:write`."
    parameters:
      policy: string; Returns only the tokens that are linked to the policy with this ID.
      role: string; Returns only the tokens that are linked to the role with this ID.
      authmethod: string; Returns only the tokens that the auth method with this name created.
      servicename: string; Returns only the tokens that have a service identity with this name.
    responses:
      200: list of AclTokenStub; The tokens.

  - id: updateToken
    call: PUT /v1/acl/token/{accessor}
    summary: Update a token
    description: >-
      Replaces the token's description, policies, roles and identities. A list that you omit becomes empty. The secret
      ID stays the same.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/token/$ACCESSOR_ID
    parameters:
      accessor: string; The accessor ID of the token.
    body: AclToken
    exampleBody: '{"Description": "Token of api", "ServiceIdentities": [{"ServiceName": "api"}]}'
    responses:
      200: AclToken; The updated token.

  - id: cloneToken
    call: PUT /v1/acl/token/{accessor}/clone
    summary: Clone a token
    description: Creates a token with the same permissions and new IDs. The body can set a new `Description`.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/token/$ACCESSOR_ID/clone
    parameters:
      accessor: string; The accessor ID of the token.
    body: AclToken
    exampleBody: '{"Description": "Second token of web"}'
    responses:
      200: AclToken; The new token.

  - id: deleteToken
    call: DELETE /v1/acl/token/{accessor}
    summary: Delete a token
    description: Revokes the token with the given accessor ID.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/token/$ACCESSOR_ID
    parameters:
      accessor: string; The accessor ID of the token.
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: explainPermission
    call: GET /v1/acl/explain
    summary: Explain a permission
    description: Reports whether a token has a permission, and which rules decide. Consul does not have this endpoint.
    permission: None for your own token. `acl:read` with `accessor`.
    example: /v1/acl/explain?resource=key&name=app/color&access=read
    parameters:
      resource: required string; The type of the resource, for example `key`, `service`, `node` or `operator`.
      access: required string; The access level, which is `read` or `write`. A key also has `list`.
      name: string; The name of the resource, for example the key or the service name.
      accessor: string; The accessor ID of the token to evaluate. The default is the request's own token.
    responses:
      200: AclExplanation; The decision and its reasons.

  - id: getAclReplication
    call: GET /v1/acl/replication
    summary: Read the replication status
    description: Reports how far a secondary datacenter has replicated the ACL data of the primary datacenter.
    permission: None.
    responses:
      200: AclReplicationStatus; The status.
