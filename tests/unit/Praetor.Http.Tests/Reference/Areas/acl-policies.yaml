title: ACL policies and roles
description: Manage the policies, roles and templated policies that grant permissions to ACL tokens.
notes: >-
  These endpoints return status 401 if ACLs are disabled. For a walkthrough, see [Secure a cluster with
  ACLs](../../howto/secure-with-acls.md).
operations:
  - id: createPolicy
    call: PUT /v1/acl/policy
    summary: Create a policy
    description: Creates a named set of ACL rules that you can link to tokens and roles.
    permission: "`acl:write`."
    body: AclPolicy
    exampleBody: '{"Name": "read-app", "Rules": "key_prefix \"app/\" { policy = \"read\" }"}'
    responses:
      200: AclPolicy; The new policy.

  - id: getPolicy
    call: GET /v1/acl/policy/{id}
    summary: Read a policy
    description: Returns the policy with the given ID.
    permission: "`acl:read`."
    example: /v1/acl/policy/$POLICY_ID
    parameters:
      id: string; The ID of the policy.
    responses:
      200: AclPolicy; The policy.
      404: text/plain; The policy does not exist.

  - id: getPolicyByName
    call: GET /v1/acl/policy/name/{name}
    summary: Read a policy by name
    description: Returns the policy with the given name.
    permission: "`acl:read`."
    example: /v1/acl/policy/name/read-app
    parameters:
      name: string; The name of the policy.
    responses:
      200: AclPolicy; The policy.
      404: text/plain; The policy does not exist.

  - id: listPolicies
    call: GET /v1/acl/policies
    summary: List policies
    description: Returns all policies without their rules.
    permission: "`acl:read`."
    responses:
      200: list of AclPolicyStub; The policies.

  - id: updatePolicy
    call: PUT /v1/acl/policy/{id}
    summary: Update a policy
    description: Replaces the whole policy. Send all fields that you want to keep.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/policy/$POLICY_ID
    parameters:
      id: string; The ID of the policy.
    body: AclPolicy
    exampleBody: '{"Name": "read-app", "Rules": "key_prefix \"app/\" { policy = \"read\" }"}'
    responses:
      200: AclPolicy; The updated policy.

  - id: deletePolicy
    call: DELETE /v1/acl/policy/{id}
    summary: Delete a policy
    description: Deletes the policy. Tokens and roles that are linked to the policy lose its permissions.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/policy/$POLICY_ID
    parameters:
      id: string; The ID of the policy.
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: createRole
    call: PUT /v1/acl/role
    summary: Create a role
    description: Creates a named set of policies and identities that you can link to tokens.
    permission: "`acl:write`."
    body: AclRole
    exampleBody: '{"Name": "developers", "Policies": [{"Name": "read-app"}]}'
    responses:
      200: AclRole; The new role.

  - id: getRole
    call: GET /v1/acl/role/{id}
    summary: Read a role
    description: Returns the role with the given ID.
    permission: "`acl:read`."
    example: /v1/acl/role/$ROLE_ID
    parameters:
      id: string; The ID of the role.
    responses:
      200: AclRole; The role.
      404: text/plain; The role does not exist.

  - id: getRoleByName
    call: GET /v1/acl/role/name/{name}
    summary: Read a role by name
    description: Returns the role with the given name.
    permission: "`acl:read`."
    example: /v1/acl/role/name/developers
    parameters:
      name: string; The name of the role.
    responses:
      200: AclRole; The role.
      404: text/plain; The role does not exist.

  - id: listRoles
    call: GET /v1/acl/roles
    summary: List roles
    description: Returns all ACL roles.
    permission: "`acl:read`."
    parameters:
      policy: string; Returns only the roles that are linked to the policy with this ID.
    responses:
      200: list of AclRole; The roles.

  - id: updateRole
    call: PUT /v1/acl/role/{id}
    summary: Update a role
    description: Replaces the whole role. Send all fields that you want to keep.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/role/$ROLE_ID
    parameters:
      id: string; The ID of the role.
    body: AclRole
    exampleBody: '{"Name": "developers", "Policies": [{"Name": "read-app"}]}'
    responses:
      200: AclRole; The updated role.

  - id: deleteRole
    call: DELETE /v1/acl/role/{id}
    summary: Delete a role
    description: Deletes the role. Tokens that are linked to the role lose its permissions.
    permission: "`acl:write`."
    uses: [dc]
    example: /v1/acl/role/$ROLE_ID
    parameters:
      id: string; The ID of the role.
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: listTemplatedPolicies
    call: GET /v1/acl/templated-policies
    summary: List templated policies
    description: Returns the built-in policy templates.
    permission: "`acl:read`."
    responses:
      200: map of AclTemplateDescription; The templates, by name.

  - id: getTemplatedPolicy
    call: GET /v1/acl/templated-policy/name/{name}
    summary: Read a templated policy
    description: Returns one built-in template with the schema of its variables.
    permission: "`acl:read`."
    example: /v1/acl/templated-policy/name/builtin/service
    parameters:
      name: string; The name of the template, for example `builtin/service`.
    responses:
      200: AclTemplateDescription; The template.

  - id: previewTemplatedPolicy
    call: POST /v1/acl/templated-policy/preview/{name}
    summary: Preview a templated policy
    description: Returns the rules that a template produces for the given variables. The request stores nothing.
    permission: "`acl:read`."
    example: /v1/acl/templated-policy/preview/builtin/service
    parameters:
      name: string; The name of the template, for example `builtin/service`.
    body: optional AclTemplateVariables
    exampleBody: '{"name": "web"}'
    responses:
      200: AclPolicy; The rendered policy.
