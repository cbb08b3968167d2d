# The introduction and the example of each kind of config entry. The fields come from the records in Praetor.Model.

- kind: service-defaults
  purpose: sets the protocol of one service and the defaults of its proxies.
  notes: >-
    A field that you do not set takes its value from [`proxy-defaults`](proxy-defaults.md), if that config entry sets
    the field. Settings in a proxy's own registration take precedence over both config entries.
  read: "`service:read` on the service"
  write: "`service:write` on the service. Lua, Wasm and raw Envoy JSON also need `mesh:write`."
  exampleText: >-
    This example declares that `web` uses HTTP, and limits each of its proxies to 100 connections per upstream.
  example: |
    Kind = "service-defaults"
    Name = "web"

    Protocol = "http"
    UpstreamConfig = {
      Defaults = {
        Limits = { MaxConnections = 100 }
      }
    }

- kind: proxy-defaults
  purpose: sets the defaults of all proxies.
  notes: >-
    There is only one config entry of this kind. Use [`service-defaults`](service-defaults.md) to override its
    settings for one service.
  read: None
  write: "`mesh:write`"
  exampleText: This example makes HTTP the default protocol of all services, and turns on access logs.
  example: |
    Kind = "proxy-defaults"
    Name = "global"

    Config     = { protocol = "http" }
    AccessLogs = { Enabled = true }

- kind: service-intentions
  purpose: defines which services may call a service.
  notes: >-
    For a walkthrough, see [Allow and deny with intentions](../../howto/allow-and-deny-with-intentions.md). In an ACL
    policy, the `intentions` field of a `service` rule grants the permissions below.
  read: "`intention:read` on the destination"
  write: "`intention:write` on the destination"
  exampleText: >-
    This example allows `web` to call `api`, allows `reports` to send only GET requests, and denies all other
    services. `Permissions` works only if `api` has an HTTP protocol.
  example: |
    Kind = "service-intentions"
    Name = "api"

    Sources = [
      { Name = "web", Action = "allow" },
      {
        Name = "reports"
        Permissions = [
          { Action = "allow", HTTP = { Methods = ["GET"] } },
          { Action = "deny", HTTP = { PathPrefix = "/" } },
        ]
      },
      { Name = "*", Action = "deny" },
    ]

- kind: service-router
  purpose: routes HTTP requests by path, header, query parameter or method, and sets retries and timeouts.
  notes: >-
    The service must have the protocol `http`, `http2` or `grpc`, from [`service-defaults`](service-defaults.md) or
    [`proxy-defaults`](proxy-defaults.md). A proxy applies the router first, then the [splitter](service-splitter.md),
    and then the [resolver](service-resolver.md). For a walkthrough, see [Route
    traffic](../../howto/route-traffic.md).
  read: "`service:read` on the service"
  write: "`service:write` on the service"
  exampleText: >-
    This example sends the requests for `web` whose path starts with `/api/` to the service `api`. Both services must
    have the same protocol.
  example: |
    Kind = "service-router"
    Name = "web"

    Routes = [
      {
        Match = {
          HTTP = { PathPrefix = "/api/" }
        }
        Destination = {
          Service               = "api"
          RequestTimeout        = "10s"
          NumRetries            = 2
          RetryOnConnectFailure = true
        }
      },
    ]

- kind: service-splitter
  purpose: splits the traffic of a service by percentage, for example for a canary release.
  notes: >-
    The service must have the protocol `http`, `http2` or `grpc`, from [`service-defaults`](service-defaults.md) or
    [`proxy-defaults`](proxy-defaults.md). For a walkthrough, see [Route traffic](../../howto/route-traffic.md).
  read: "`service:read` on the service"
  write: "`service:write` on the service"
  exampleText: >-
    This example sends 10% of the requests to a new version. First define the subsets `v1` and `v2` in a
    [`service-resolver`](service-resolver.md).
  example: |
    Kind = "service-splitter"
    Name = "web"

    Splits = [
      { Weight = 90, ServiceSubset = "v1" },
      { Weight = 10, ServiceSubset = "v2" },
    ]

- kind: service-resolver
  purpose: defines the subsets, redirects, failover and load balancing of a service.
  notes: >-
    A resolver also works for TCP services. For a walkthrough, see [Route traffic](../../howto/route-traffic.md).
  read: "`service:read` on the service"
  write: "`service:write` on the service"
  exampleText: >-
    This example groups the instances of `web` by their `version` metadata. Traffic fails over to the datacenter `dc2`
    if a subset has no healthy instance.
  example: |
    Kind = "service-resolver"
    Name = "web"

    DefaultSubset = "v1"
    Subsets = {
      v1 = { Filter = "Service.Meta.version == v1" }
      v2 = { Filter = "Service.Meta.version == v2" }
    }
    Failover = {
      "*" = { Datacenters = ["dc2"] }
    }

- kind: mesh
  purpose: holds the TLS, HTTP and peering settings of the whole service mesh.
  notes: >-
    There is only one config entry of this kind, and it has no `Name` field. Use the name `mesh` to read or delete it.
  read: None
  write: "`mesh:write`"
  exampleText: >-
    This example requires TLS 1.3 for incoming connections, and keeps transparent proxies from calling addresses
    outside the service mesh.
  example: |
    Kind = "mesh"

    TLS = {
      Incoming = { TLSMinVersion = "TLSv1_3" }
      Outgoing = { TLSMaxVersion = "TLSv1_3" }
    }
    TransparentProxy = { MeshDestinationsOnly = true }

- kind: jwt-provider
  purpose: defines how proxies verify the JSON Web Tokens (JWTs) of one issuer.
  notes: >-
    A provider has no effect until a [`service-intentions`](service-intentions.md), [`api-gateway`](api-gateway.md) or
    [`http-route`](http-route.md) config entry refers to it.
  read: "`mesh:read`, or `service:write` on any service"
  write: "`mesh:write`"
  exampleText: >-
    This example downloads the issuer's keys, and verifies the key server with the CA certificates of the proxy's
    host.
  example: |
    Kind = "jwt-provider"
    Name = "company"

    Issuer    = "https://id.example.com"
    Audiences = ["shop"]
    JSONWebKeySet = {
      Remote = {
        URI              = "https://id.example.com/keys"
        RequestTimeoutMs = 2000
        JWKSCluster = {
          TLSCertificates = {
            TrustedCA = { Filename = "/etc/ssl/certs/ca-certificates.crt" }
          }
        }
      }
    }

- kind: api-gateway
  purpose: defines the listeners of an API gateway, which lets external clients call services in the service mesh.
  notes: >-
    Attach services to the listeners with [`http-route`](http-route.md) and [`tcp-route`](tcp-route.md) config
    entries.
  read: "`service:read` on the gateway"
  write: "`mesh:write`"
  exampleText: >-
    This example defines an HTTPS listener with the [certificate](inline-certificate.md) `shop`, and a TCP listener.
  example: |
    Kind = "api-gateway"
    Name = "edge"

    Listeners = [
      {
        Name     = "https"
        Port     = 8443
        Protocol = "http"
        TLS = {
          Certificates = [{ Kind = "inline-certificate", Name = "shop" }]
        }
      },
      { Name = "postgres", Port = 5432, Protocol = "tcp" },
    ]

- kind: http-route
  purpose: routes the HTTP requests of an API gateway to services.
  notes: >-
    The route's services must have the protocol `http`. A write can succeed although the [gateway](api-gateway.md)
    cannot use the route, so read the config entry afterwards and check its `Status`.
  read: "`mesh:read`"
  write: "`mesh:write`"
  exampleText: >-
    This example sends the requests for `shop.example.com/api/` from the gateway `edge` to the service `api`.
  example: |
    Kind = "http-route"
    Name = "shop"

    Parents   = [{ Name = "edge", SectionName = "https" }]
    Hostnames = ["shop.example.com"]
    Rules = [
      {
        Matches  = [{ Path = { Match = "prefix", Value = "/api/" } }]
        Services = [{ Name = "api" }]
      },
    ]

- kind: tcp-route
  purpose: connects a TCP listener of an API gateway to a service.
  notes: >-
    The route's service must have the protocol `tcp`. A write can succeed although the [gateway](api-gateway.md)
    cannot use the route, so read the config entry afterwards and check its `Status`.
  read: "`mesh:read`"
  write: "`mesh:write`"
  exampleText: This example forwards the connections of the listener `postgres` to the service `db`.
  example: |
    Kind = "tcp-route"
    Name = "database"

    Parents  = [{ Name = "edge", SectionName = "postgres" }]
    Services = [{ Name = "db" }]

- kind: inline-certificate
  purpose: stores a TLS certificate and its private key for API gateways.
  notes: >-
    The private key is stored on the servers and in their snapshots. To keep the key on the gateway's host, use a
    [`file-system-certificate`](file-system-certificate.md).
  read: '`mesh:read`. The rule `operator = "read"` does not grant this.'
  write: "`mesh:write`"
  exampleText: >-
    This example stores a certificate with the name `shop`. Replace the two placeholders with the contents of your PEM
    files.
  example: |
    Kind = "inline-certificate"
    Name = "shop"

    Certificate = <<EOF
    YOUR_CERTIFICATE
    EOF

    PrivateKey = <<EOF
    YOUR_PRIVATE_KEY
    EOF

- kind: file-system-certificate
  purpose: names the files of a TLS certificate on an API gateway's host.
  notes: >-
    The files must exist on every host that runs the [gateway](api-gateway.md). The servers never read the files.
  read: "`mesh:read`"
  write: "`mesh:write`"
  exampleText: This example makes two PEM files available to listeners under the name `shop`.
  example: |
    Kind = "file-system-certificate"
    Name = "shop"

    Certificate = "/etc/gateway/shop.pem"
    PrivateKey  = "/etc/gateway/shop-key.pem"

- kind: bound-api-gateway
  purpose: shows which routes and certificates are bound to an API gateway.
  notes: >-
    The servers maintain one such config entry for each [`api-gateway`](api-gateway.md). You can only read it.
  read: "`service:read` on the gateway"
  write: Not allowed for any token
  exampleText: >-
    This example shows, in HCL, what the servers store after the route `database` has been bound to the gateway
    `edge`.
  example: |
    Kind = "bound-api-gateway"
    Name = "edge"

    Listeners = [
      {
        Name   = "postgres"
        Routes = [{ Kind = "tcp-route", Name = "database" }]
      },
    ]

- kind: ingress-gateway
  purpose: >-
    defines the listeners and services of an ingress gateway, which lets external clients call services in the service
    mesh.
  notes: "[Intentions](service-intentions.md) must allow the gateway to call each service."
  read: "`service:read` on the gateway"
  write: "`mesh:write`"
  exampleText: This example exposes the HTTP service `web` on port 8080 under the host name `shop.example.com`.
  example: |
    Kind = "ingress-gateway"
    Name = "ingress"

    Listeners = [
      {
        Port     = 8080
        Protocol = "http"
        Services = [{ Name = "web", Hosts = ["shop.example.com"] }]
      },
    ]

- kind: terminating-gateway
  purpose: lets services in the service mesh call external services through a gateway.
  notes: >-
    Register each external service in the [catalog](../http/catalog.md), or give it a `Destination` in
    [`service-defaults`](service-defaults.md). The gateway's own token needs `service:write` on each linked service.
  read: "`service:read` on the gateway"
  write: "`mesh:write`"
  exampleText: This example makes the gateway `egress` forward connections to the external service `billing` over TLS.
  example: |
    Kind = "terminating-gateway"
    Name = "egress"

    Services = [
      {
        Name   = "billing"
        CAFile = "/etc/ssl/certs/ca-certificates.crt"
        SNI    = "billing.example.com"
      },
    ]

- kind: exported-services
  purpose: makes services available to cluster peers.
  notes: >-
    There is only one config entry of this kind. [Intentions](service-intentions.md) still decide which services of a
    peer may connect. For a walkthrough, see [Peer two clusters](../../howto/peer-two-clusters.md).
  read: "`mesh:read`"
  write: "`mesh:write`"
  exampleText: This example exports the service `api` to the peer `west`.
  example: |
    Kind = "exported-services"
    Name = "default"

    Services = [
      { Name = "api", Consumers = [{ Peer = "west" }] },
    ]

- kind: sameness-group
  purpose: lists the clusters in which services with the same name are interchangeable.
  notes: >-
    You can refer to the group in exports, intentions and failovers instead of listing each peer. See [the rules for
    sameness groups](../../compatibility/config-entries.md#sameness-groups).
  read: "`mesh:read`"
  write: "`mesh:write`"
  exampleText: This example prefers the local cluster, then the peer `west`, and then the peer `east`.
  example: |
    Kind = "sameness-group"
    Name = "production"

    IncludeLocal = true
    Members      = [{ Peer = "west" }, { Peer = "east" }]
