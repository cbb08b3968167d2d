title: Teams
description: Issue, list and delete the ACL tokens of a team. These endpoints are beta, and Consul does not have them.
notes: >-
  See the guide [Give teams their own services](../../howto/give-teams-their-own-services.md). The primary datacenter
  serves these requests. A token without `acl:write` must be global, and its policies must not be limited to datacenters.
operations:
  - id: createTeamToken
    call: PUT /v1/praetor/team-tokens/{team}
    summary: Issue a token of a team
    description: >-
      Creates a global token with one of the team's roles, or with the identity of one of its services. If the instance
      of a service has a token already, the response is that token, unless `Rotate` is set.
    permission: "`team:write` on the team, and the permissions of the new token. `acl:write` is also enough."
    example: /v1/praetor/team-tokens/shop
    uses: [dc]
    parameters:
      team: string; The name of the team.
    body: TeamGrant
    exampleBody: '{"Role": "member", "Name": "ci"}'
    responses:
      200: TeamToken; The token with its secret.

  - id: listTeamTokens
    call: GET /v1/praetor/team-tokens/{team}
    summary: List the tokens of a team
    description: >-
      Returns the tokens whose only permission is the team's reader role, its member role, or the identity of one of its
      services. The oldest token comes first.
    permission: "`team:write` on the team, or `acl:write`."
    example: /v1/praetor/team-tokens/shop
    parameters:
      team: string; The name of the team.
    responses:
      200: list of TeamToken; The tokens without their secrets.

  - id: deleteTeamToken
    call: DELETE /v1/praetor/team-tokens/{team}/{accessor}
    summary: Delete a token of a team
    description: Deletes a token that is in the team's list.
    permission: "`team:write` on the team, or `acl:write`."
    example: /v1/praetor/team-tokens/shop/$ACCESSOR_ID
    uses: [dc]
    parameters:
      team: string; The name of the team.
      accessor: string; The accessor ID of the token.
    responses:
      200: boolean; The request succeeded. The body is always `true`.
      404: text/plain; The team has no such token.
