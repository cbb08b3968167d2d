title: Journal
description: See what changed in the cluster, when, and with which token. Consul does not have these endpoints.
notes: >-
  See [the kinds of events](../praetor-api.md#the-journal) and the guide [See what
  changed](../../howto/see-what-changed.md).
operations:
  - id: listJournalEvents
    call: GET /v1/praetor/journal
    summary: List changes
    description: >-
      Returns recent changes, starting with the newest. The leader responds. If there is no leader, any server
      responds.
    permission: >-
      The read permission for each event's object, such as `key:read`, `node:read`, `service:read`, `acl:read` or
      `operator:read`. The response omits the other events.
    example: /v1/praetor/journal?since=10m
    parameters:
      kind: string; The kinds of events to return, separated by commas.
      name: string; Returns only the events with this `Name`.
      prefix: string; Returns only the events whose `Name` starts with this text.
      node: string; Returns only the events of this node.
      service: string; Returns only the events of this service.
      since: duration; Returns only the events that are not older than this duration.
      failing: >-
        flag; For each check and member that is not passing now, returns the event with which that status began, if
        the journal still has the event.
      limit: int32; The maximum number of events, up to 1,000. The default is 100. A page also ends after 2 MiB.
      before: >-
        string; Returns the events before this index. To get the next page, pass `Next` from the previous response.
      values: flag; Adds `Before` and `After` to the events that have `HasValues`.
    responses:
      200: JournalPage; One page of events.

  - id: getJournalPrefixes
    call: GET /v1/praetor/journal/prefixes
    summary: Read which values are kept
    description: Returns the key prefixes for which the journal keeps old values. The longest matching prefix decides.
    permission: "`operator:read`."
    responses:
      200: JournalPrefixes; The prefixes.

  - id: setJournalPrefixes
    call: PUT /v1/praetor/journal/prefixes
    summary: Choose which values are kept
    description: >-
      Replaces both lists, which together can have 64 prefixes of up to 512 bytes. Without `Keep`, no value is kept.
      Without `Except`, the exceptions from the configuration apply. The request fails if a list differs from a
      list that the leader's configuration sets, because the configuration takes precedence.
    permission: "`operator:write`."
    uses: [dc]
    body: JournalPrefixes
    exampleBody: '{"Keep": ["app/"], "Except": ["app/secrets/"]}'
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: purgeJournalValues
    call: DELETE /v1/praetor/journal/kv/{key}
    summary: Purge the old values of a key
    description: Removes the old values of a key from the journal, for example after a secret was written by mistake.
    permission: "`key:write` on the key, or on the whole prefix with `recurse`."
    example: /v1/praetor/journal/kv/app/password
    parameters:
      key: string; The key or prefix, which can contain slashes.
      recurse: flag; Purges the values of all keys that start with the prefix.
    responses:
      200: boolean; The request succeeded. The body is always `true`.
