title: Discovery chain
description: See how routers, splitters and resolvers direct the traffic for a service.
notes: For a walkthrough, see [Route traffic](../../howto/route-traffic.md).
operations:
  - id: getDiscoveryChain
    call: GET /v1/discovery-chain/{service}
    summary: Read a discovery chain
    description: Compiles the service's config entries into the steps that a proxy follows to choose an instance.
    permission: "`service:read` on the service."
    example: /v1/discovery-chain/web
    parameters:
      service: string; The name of the service.
      compile-dc: string; Compiles the chain for a proxy in this datacenter.
    responses:
      200: CompiledChain; The discovery chain.

  - id: compileDiscoveryChain
    call: POST /v1/discovery-chain/{service}
    summary: Read a discovery chain with overrides
    description: >-
      Compiles the discovery chain with settings that take precedence over the config entries. The request changes
      nothing.
    permission: "`service:read` on the service."
    example: /v1/discovery-chain/web
    parameters:
      service: string; The name of the service.
      compile-dc: string; Compiles the chain for a proxy in this datacenter.
    body: ChainOverrides
    exampleBody: '{"OverrideProtocol": "tcp"}'
    responses:
      200: CompiledChain; The discovery chain.
