title: Certificate authority
description: Get the certificates of the service mesh, and configure its certificate authority (CA).
notes: For providers and root rotation, see [the guide to the CA](../../howto/run-the-mesh-ca.md).
operations:
  - id: listCARoots
    call: GET /v1/connect/ca/roots
    summary: List root certificates
    description: >-
      Returns the root certificates that the service mesh trusts. During a rotation, there is more than one root
      certificate.
    permission: None.
    parameters:
      pem: boolean; With `true`, returns the root and intermediate certificates as PEM text, without an index header.
    responses:
      200: CARoots or application/pem-certificate-chain; The root certificates.

  - id: listCachedCARoots
    call: GET /v1/agent/connect/ca/roots
    summary: List cached root certificates
    description: Returns the root certificates from the agent's cache, which the agent keeps up to date.
    permission: None.
    responses:
      200: CARoots; The root certificates.

  - id: getLeafCertificate
    call: GET /v1/agent/connect/ca/leaf/{service}
    summary: Get a leaf certificate
    description: >-
      Returns a certificate and a private key that identify a service in the agent's datacenter. Use a blocking query
      to receive each renewed certificate.
    permission: "`service:write` on the service."
    example: /v1/agent/connect/ca/leaf/web
    parameters:
      service: string; The name of the service.
    responses:
      200: IssuedCert; The certificate and its private key.

  - id: getCAConfiguration
    call: GET /v1/connect/ca/configuration
    summary: Read the CA configuration
    description: Returns the CA provider and its settings.
    permission: "`operator:write`, because the configuration can contain secrets."
    responses:
      200: CAConfiguration; The configuration.

  - id: setCAConfiguration
    call: PUT /v1/connect/ca/configuration
    summary: Change the CA configuration
    description: >-
      Replaces the CA configuration. A change of the provider or of the private key starts a rotation of the root
      certificate.
    permission: "`operator:write`."
    uses: [dc]
    body: CAConfiguration
    exampleBody: '{"Provider": "consul", "Config": {"LeafCertTTL": "48h"}}'
    responses:
      200: nothing; The request succeeded.

  - id: rotateCARoot
    call: PUT /v1/praetor/ca/rotate
    summary: Rotate the root certificate
    description: >-
      Replaces the active root certificate by one with a new private key, and keeps all other CA settings. The request
      fails in a secondary datacenter, and if the CA uses Vault or your own root certificate.
    permission: "`operator:write`."
    example: /v1/praetor/ca/rotate?root=$ROOT_ID
    parameters:
      root: required string; The ID of the active root certificate. The request fails if another root is active, so repeating the request does not rotate twice.
    responses:
      200: nothing; The new root certificate is active.

  - id: dropOldCARoots
    call: PUT /v1/praetor/ca/drop-old-roots
    summary: Drop the old root certificates
    description: >-
      Removes every root certificate except the active one. The request fails while a sidecar reports a leaf certificate
      from an old key. Consul does not have this endpoint.
    permission: "`operator:write`."
    parameters:
      force: boolean; If `true`, the root certificates are removed even if sidecars lag.
    responses:
      200: DroppedRoots; The removed root certificates.
