title: Config entries
description: Write, read and delete the config entries of the service mesh.
notes: The [config entry reference](../config-entries.md) has the fields and the ACL permissions of each kind.
operations:
  - id: putConfigEntry
    call: PUT /v1/config
    summary: Write a config entry
    description: >-
      Creates a config entry, or replaces the whole config entry with the same kind and name. The primary datacenter
      handles every write, and the other datacenters replicate the result.
    permission: >-
      `intention:write` for `service-intentions`, `service:write` for the other `service-*` kinds, and `mesh:write`
      for all remaining kinds.
    parameters:
      cas: >-
        uint64; Writes only if the config entry's `ModifyIndex` equals this number. With 0, writes only if the config
        entry does not exist.
    body: ConfigEntry
    exampleBody: '{"Kind": "service-defaults", "Name": "web", "Protocol": "http"}'
    responses:
      200: boolean; The body is `false` if the condition of `cas` was not met.

  - id: getConfigEntry
    call: GET /v1/config/{kind}/{name}
    summary: Read a config entry
    description: Returns the config entry with the given kind and name.
    permission: >-
      `service:read`, `intention:read` or `mesh:read`, depending on the kind. The kinds `proxy-defaults` and `mesh`
      need no permission.
    uses: [dc, stale, consistent, max_stale, index, wait]
    example: /v1/config/service-defaults/web
    parameters:
      kind: string; The kind of the config entry, for example `service-defaults`.
      name: string; The name of the config entry.
    responses:
      200: ConfigEntry; The config entry.
      404: text/plain; The config entry does not exist.

  - id: listConfigEntries
    call: GET /v1/config/{kind}
    summary: List the config entries of a kind
    description: >-
      Returns the config entries of one kind that the token may read. Only the kind `service-defaults` supports
      `filter`.
    permission: >-
      `service:read`, `intention:read` or `mesh:read`, depending on the kind. The kinds `proxy-defaults` and `mesh`
      need no permission.
    example: /v1/config/service-defaults
    parameters:
      kind: string; The kind of the config entry, for example `service-defaults`.
    responses:
      200: list of ConfigEntry; The config entries.

  - id: listAllConfigEntries
    call: GET /v1/config/
    summary: List all config entries
    description: Returns the config entries of all kinds that the token may read. The path must end with a slash.
    permission: >-
      `service:read`, `intention:read` or `mesh:read`, depending on the kind. The kinds `proxy-defaults` and `mesh`
      need no permission.
    uses: [dc, stale, consistent, max_stale, index, wait]
    responses:
      200: list of ConfigEntry; The config entries.

  - id: deleteConfigEntry
    call: DELETE /v1/config/{kind}/{name}
    summary: Delete a config entry
    description: >-
      Deletes a config entry in the primary datacenter. The servers reject a deletion that would make other config
      entries invalid.
    permission: >-
      `intention:write` for `service-intentions`, `service:write` for the other `service-*` kinds, and `mesh:write`
      for all remaining kinds.
    uses: []
    example: /v1/config/service-defaults/web
    parameters:
      kind: string; The kind of the config entry, for example `service-defaults`.
      name: string; The name of the config entry.
      cas: uint64; Deletes only if the config entry's `ModifyIndex` equals this number.
    responses:
      200: map of any or boolean; An empty object. With `cas`, a boolean says whether the config entry was deleted.
