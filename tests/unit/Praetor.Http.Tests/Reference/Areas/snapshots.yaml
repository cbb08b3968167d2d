title: Snapshots
description: Back up and restore the state of the servers.
notes: For a walkthrough, see [Take backups](../../howto/take-backups.md).
operations:
  - id: saveSnapshot
    call: GET /v1/snapshot
    summary: Save a snapshot
    description: >-
      Downloads the whole state of the datacenter. The snapshot contains secrets such as ACL tokens, so protect the
      file.
    permission: "`acl:write`."
    parameters:
      stale: flag; Lets any server take the snapshot, even without a leader. Recent writes can be missing.
    responses:
      200: application/x-gzip; The snapshot archive.

  - id: restoreSnapshot
    call: PUT /v1/snapshot
    summary: Restore a snapshot
    description: >-
      Replaces the whole state of the datacenter, including its ACL tokens. All changes since the snapshot was taken
      are lost.
    permission: "`acl:write`."
    uses: [dc]
    parameters:
      force: >-
        boolean; If `true`, a cluster from `praetor init` accepts a snapshot with another trust domain. Other clusters
        always accept such a snapshot. Consul does not have this parameter.
      allow-revoked-tokens: >-
        boolean; If `true`, the cluster accepts a snapshot from before `praetor acl token revoke-older`. Consul does not
        have this parameter.
    body: application/octet-stream
    exampleBody: "@backup.snap"
    responses:
      200: nothing; The request succeeded.

  - id: getBackupPlan
    call: GET /v1/praetor/backup-plan
    summary: Read the backup plan
    description: Returns the plan for automatic backups that the cluster stores. Consul does not have this endpoint.
    permission: "`operator:read`."
    responses:
      200: BackupSettings; The plan.

  - id: setBackupPlan
    call: PUT /v1/praetor/backup-plan
    summary: Replace the backup plan
    description: >-
      Replaces the plan for automatic backups. An empty object turns the backups off. A server whose configuration has
      its own plan ignores the stored plan. Consul does not have this endpoint.
    permission: "`acl:write`, because a backup contains all ACL tokens."
    uses: [dc]
    parameters:
      unencrypted: boolean; If `true`, `praetor status` does not warn that the backups reach this S3 location unencrypted.
    body: StoredBackupPlan
    exampleBody: '{"Location": "/var/backups/consul", "Interval": "1h", "Retain": 30}'
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: pauseBackups
    call: PUT /v1/praetor/backup-plan/pause
    summary: Pause the backups
    description: >-
      Stops the servers from writing and deleting backups, also if the plan is in their configuration. A snapshot agent
      is not affected. Consul does not have this endpoint.
    permission: "`acl:write`."
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: resumeBackups
    call: DELETE /v1/praetor/backup-plan/pause
    summary: Resume the backups
    description: Resumes the backups, for example after `praetor init -restore`. Consul does not have this endpoint.
    permission: "`acl:write`."
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: setRecoveryKey
    call: PUT /v1/praetor/backup-plan/recovery-key
    summary: Replace the recovery key
    description: >-
      Stores the public key for which the servers encrypt the cluster's identity in each backup. The command
      `praetor settings recovery-key` generates a key pair and calls this endpoint. Consul does not have this endpoint.
    permission: "`acl:write`, because the owner of the key can read the private key of the servers' CA from a backup."
    example: /v1/praetor/backup-plan/recovery-key?public-key=$PUBLIC_KEY
    parameters:
      public-key: required string; An X25519 public key, as 64 lowercase hexadecimal digits.
    responses:
      200: PublicRecoveryKey; The stored key.

  - id: setNextRecoveryKey
    call: PUT /v1/praetor/backup-plan/next-recovery-key
    summary: Store the recovery key of the next CA
    description: >-
      Stores the public key that a leader uses once it has the servers' next CA. `praetor machine ca new` calls this
      endpoint. The request fails during a rotation, and in a federated datacenter. Consul does not have this endpoint.
    permission: "`acl:write`."
    example: /v1/praetor/backup-plan/next-recovery-key?public-key=$PUBLIC_KEY&ca-fingerprint=$FINGERPRINT
    parameters:
      public-key: required string; An X25519 public key, as 64 lowercase hexadecimal digits.
      ca-fingerprint: required string; The last part of the recovery key, which identifies the key of the next CA.
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: enableBackupEncryption
    call: PUT /v1/praetor/backup-plan/encryption
    summary: Turn the encryption of backups on
    description: >-
      Lets the leader encrypt its backups for the recovery key. The parameters must describe the current recovery key.
      The request needs cluster version 2. Consul does not have this endpoint.
    permission: "`acl:write`."
    example: /v1/praetor/backup-plan/encryption?public-key=$PUBLIC_KEY&ca-fingerprint=$FINGERPRINT
    parameters:
      public-key: required string; The public half of the recovery key.
      ca-fingerprint: required string; The last part of the recovery key.
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: disableBackupEncryption
    call: DELETE /v1/praetor/backup-plan/encryption
    summary: Turn the encryption of backups off
    description: Lets the leader write unencrypted backups again. Consul does not have this endpoint.
    permission: "`acl:write`."
    responses:
      200: boolean; The request succeeded. The body is always `true`.

  - id: revokeOlderTokens
    call: PUT /v1/praetor/acl/revoke-older
    summary: Revoke the tokens of older backups
    description: >-
      Lists or deletes every ACL token that was created before a time, except the anonymous token. A deletion also
      replaces the secret with which the servers call each other. Consul does not have this endpoint.
    permission: "`acl:write`, with a token that is newer than the time."
    example: /v1/praetor/acl/revoke-older?before=2027-01-31T09:00:00Z
    parameters:
      before: required string; A time in the past, in the format of RFC 3339.
      apply: boolean; If `true`, the tokens are deleted. Otherwise they are only listed.
      force: boolean; If `true`, the tokens are deleted even if the leader knows that some are in use.
    responses:
      200: OlderTokens; The older tokens.
