title: ACL auth methods
description: Exchange the credentials of other systems for ACL tokens.
notes: >-
  These endpoints return status 401 if ACLs are disabled. For a walkthrough, see [Log in with an auth
  method](../../howto/log-in-with-an-auth-method.md).
operations:
  - id: createAuthMethod
    call: PUT /v1/acl/auth-method
    summary: Create an auth method
    description: >-
      Defines how the servers verify the credentials of another system. A login also needs a matching binding rule.
    permission: "`acl:write`."
    body: AclAuthMethod
    exampleBody: >-
      {"Name": "ci", "Type": "jwt", "Config": {"JWKSURL": "https://id.example.com/keys", "BoundAudiences":
      ["praetor"], "ClaimMappings": {"sub": "name"}}}
    responses:
      200: AclAuthMethod; The new auth method.

  - id: getAuthMethod
    call: GET /v1/acl/auth-method/{name}
    summary: Read an auth method
    description: Returns the auth method with the given name.
    permission: "`acl:read`."
    example: /v1/acl/auth-method/ci
    parameters:
      name: string; The name of the auth method.
    responses:
      200: AclAuthMethod; The auth method.
      404: text/plain; The auth method does not exist.

  - id: listAuthMethods
    call: GET /v1/acl/auth-methods
    summary: List auth methods
    description: Returns all auth methods without their `Config`.
    permission: "`acl:read`."
    responses:
      200: list of AclAuthMethodStub; The auth methods.

  - id: updateAuthMethod
    call: PUT /v1/acl/auth-method/{name}
    summary: Update an auth method
    description: Replaces the whole auth method. Send all fields that you want to keep.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/auth-method/ci
    parameters:
      name: string; The name of the auth method.
    body: AclAuthMethod
    exampleBody: >-
      {"Name": "ci", "Type": "jwt", "Config": {"JWKSURL": "https://id.example.com/keys", "BoundAudiences":
      ["praetor"], "ClaimMappings": {"sub": "name"}}}
    responses:
      200: AclAuthMethod; The updated auth method.

  - id: deleteAuthMethod
    call: DELETE /v1/acl/auth-method/{name}
    summary: Delete an auth method
    description: Deletes the auth method. Its binding rules and the tokens from its logins are deleted too.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/auth-method/ci
    parameters:
      name: string; The name of the auth method.
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: createBindingRule
    call: PUT /v1/acl/binding-rule
    summary: Create a binding rule
    description: Defines which permissions a login with an auth method receives.
    permission: "`acl:write`."
    body: AclBindingRule
    exampleBody: '{"AuthMethod": "ci", "Selector": "value.name == web", "BindType": "service", "BindName": "web"}'
    responses:
      200: AclBindingRule; The new binding rule.

  - id: getBindingRule
    call: GET /v1/acl/binding-rule/{id}
    summary: Read a binding rule
    description: Returns the binding rule with the given ID.
    permission: "`acl:read`."
    example: /v1/acl/binding-rule/$RULE_ID
    parameters:
      id: string; The ID of the binding rule.
    responses:
      200: AclBindingRule; The binding rule.
      404: text/plain; The binding rule does not exist.

  - id: listBindingRules
    call: GET /v1/acl/binding-rules
    summary: List binding rules
    description: Returns the binding rules of all auth methods.
    permission: "`acl:read`."
    parameters:
      authmethod: string; Returns only the rules of the auth method with this name.
    responses:
      200: list of AclBindingRule; The binding rules.

  - id: updateBindingRule
    call: PUT /v1/acl/binding-rule/{id}
    summary: Update a binding rule
    description: Replaces the whole binding rule. Send all fields that you want to keep.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/binding-rule/$RULE_ID
    parameters:
      id: string; The ID of the binding rule.
    body: AclBindingRule
    exampleBody: '{"AuthMethod": "ci", "Selector": "value.name == web", "BindType": "service", "BindName": "web"}'
    responses:
      200: AclBindingRule; The updated binding rule.

  - id: deleteBindingRule
    call: DELETE /v1/acl/binding-rule/{id}
    summary: Delete a binding rule
    description: Deletes the binding rule. Tokens from earlier logins keep their permissions.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/binding-rule/$RULE_ID
    parameters:
      id: string; The ID of the binding rule.
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: login
    call: POST /v1/acl/login
    summary: Log in
    description: Verifies a credential, and creates an ACL token with the permissions of the matching binding rules.
    permission: None. The agent ignores any ACL token in the request.
    body: AclLoginParameters
    exampleBody: '{"AuthMethod": "ci", "BearerToken": "YOUR_JWT"}'
    responses:
      200: AclToken; The new token.

  - id: logout
    call: POST /v1/acl/logout
    summary: Log out
    description: Deletes the token that the request is sent with.
    permission: A token that a login created.
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: startOidcLogin
    call: POST /v1/acl/oidc/auth-url
    summary: Start an OIDC login
    description: Returns the URL at which the user signs in to an OpenID Connect (OIDC) provider.
    permission: None.
    body: OidcAuthUrlParameters
    exampleBody: >-
      {"AuthMethod": "sso", "RedirectURI": "http://localhost:8550/oidc/callback", "ClientNonce": "YOUR_NONCE"}
    responses:
      200: OidcAuthUrlReply; The URL to open in a browser.

  - id: finishOidcLogin
    call: POST /v1/acl/oidc/callback
    summary: Finish an OIDC login
    description: Exchanges the code from the provider's redirect for an ACL token.
    permission: None.
    body: OidcCallbackParameters
    exampleBody: '{"AuthMethod": "sso", "State": "YOUR_STATE", "Code": "YOUR_CODE", "ClientNonce": "YOUR_NONCE"}'
    responses:
      200: AclToken; The new token.
