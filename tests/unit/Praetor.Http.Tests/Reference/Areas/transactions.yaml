title: Transactions
description: Apply several operations on the KV store and the catalog atomically.
operations:
  - id: applyTransaction
    call: PUT /v1/txn
    summary: Run a transaction
    description: >-
      Applies up to 128 operations. If one operation fails, no operation takes effect. The consistency parameters, and
      the response fields other than `Results` and `Errors`, apply only to a transaction without writes.
    permission: >-
      Each operation needs the permission for its object: `key:read`, `key:write`, `node:read`, `node:write`,
      `service:read` or `service:write`.
    body: list of ApiTxnOp
    exampleBody: >-
      [{"KV": {"Verb": "set", "Key": "app/color", "Value": "Ymx1ZQ=="}}, {"KV": {"Verb": "delete", "Key": "app/old"}}]
    responses:
      200: TxnReadResponse; All operations succeeded.
      409: TxnReadResponse; The transaction was rolled back. `Errors` names the failed operations.
