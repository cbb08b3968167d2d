title: KV store
description: Read, write and lock the entries of the key/value (KV) store.
notes: >-
  For a walkthrough, see [Use the KV store and watches](../../howto/use-the-kv-store-and-watches.md). To change
  several keys atomically, use a [transaction](transactions.md). For TTLs, see
  [Let keys expire](../../howto/let-keys-expire.md).
operations:
  - id: getKey
    call: GET /v1/kv/{key}
    summary: Read or list keys
    description: >-
      Returns one KV entry, or all KV entries with a prefix. Values are encoded in base64 unless you set `raw`.
    permission: >-
      `key:read` on the key. A list omits the keys that the token may not read. With `acl.enable_key_list_policy`, a
      list also needs `key:list` on the prefix.
    example: /v1/kv/app/color
    parameters:
      key: >-
        string; The key or prefix, which can contain slashes. With `recurse` or `keys`, an empty prefix selects all
        keys.
      recurse: flag; Returns all KV entries whose keys start with the prefix.
      keys: flag; Returns only the keys that start with the prefix, without their values.
      separator: >-
        string; With `keys`, cuts each key after the first separator that follows the prefix. For example, `/` lists
        one level of a hierarchy.
      raw: flag; Returns the value of a single key as it is, without JSON or base64.
    responses:
      200: >-
        list of DirEntry or list of string or text/plain; The KV entries. With `keys`, the body is the list of keys.
        With `raw`, the body is the value.
      404: nothing; No key matches.

  - id: putKey
    call: PUT /v1/kv/{key}
    summary: Write or lock a key
    description: >-
      Stores the request body as the value of the key. The setting `limits.kv_max_value_size` limits a value to 512
      KiB by default. Use at most one of `cas`, `acquire` and `release`.
    permission: "`key:write` on the key."
    uses: [dc]
    example: /v1/kv/app/color
    parameters:
      key: string; The key, which can contain slashes.
      flags: uint64; A number to store with the value. The default is 0.
      cas: >-
        uint64; Writes only if the key's `ModifyIndex` equals this number (check-and-set). With 0, writes only if the
        key does not exist.
      acquire: >-
        string; A session ID. Writes the value and locks the key, unless another session holds the lock or a lock
        delay is in progress.
      release: string; A session ID. Writes the value and unlocks the key, if this session holds the lock.
      ttl: >-
        string; The time to live, such as `30s`, after which the leader deletes the key. The minimum is `1s`. A write
        without `ttl` or `expires-at` removes the key's TTL. You cannot also set `acquire`. A Consul agent ignores this
        parameter.
      expires-at: >-
        string; An alternative to `ttl`: the time of the deletion, in the format of RFC 3339. To keep a key's expiry,
        pass the `ExpiresAt` that a read returned.
    body: optional application/octet-stream
    exampleBody: blue
    responses:
      200: boolean; The body is `false` if the condition of `cas`, `acquire` or `release` was not met.

  - id: deleteKey
    call: DELETE /v1/kv/{key}
    summary: Delete keys
    description: Deletes one key, or all keys with a prefix. Deleting a key that does not exist is not an error.
    permission: "`key:write` on the key, or on the whole prefix with `recurse`."
    uses: [dc]
    example: /v1/kv/app/color
    parameters:
      key: string; The key or prefix, which can contain slashes.
      recurse: flag; Deletes all keys that start with the prefix. An empty prefix deletes the whole KV store.
      cas: uint64; Deletes only if the key's `ModifyIndex` equals this number. You cannot also set `recurse`.
    responses:
      200: boolean; The body is `false` if the condition of `cas` was not met.
