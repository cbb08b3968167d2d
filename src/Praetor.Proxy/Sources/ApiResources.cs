using System.Globalization;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Rbac.V3;
using Envoy.Extensions.Filters.Network.TcpProxy.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Envoy.Type.Matcher.V3;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Network;
using Praetor.Mesh.Entries;
using Praetor.Mesh.Names;
using Praetor.Mesh.Spiffe;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Extensions;
using Praetor.Model.Services;
using Praetor.Proxy.Reporting;
using Filter = Envoy.Config.Listener.V3.Filter;
using NetworkRbac = Envoy.Extensions.Filters.Network.Rbac.V3.RBAC;

namespace Praetor.Proxy.Sources;

/// <summary>
/// Builds the xDS resources of a TCP sidecar from <see cref="SidecarWatches"/>, so that its traffic uses the same code
/// as with xDS.
/// </summary>
internal sealed class ApiResources
{
    public const string PublicListenerName = "public_listener";

    private const string Loopback = "127.0.0.1";
    private const string Application = "local_app";

    private readonly AgentService _sidecar;
    private readonly AgentServiceProxy _proxy;
    private readonly SidecarWatches _watches;
    private readonly ServiceSpiffeId _own;
    private readonly CommonTlsContext _tls;

    private ApiResources(AgentService sidecar, SidecarWatches watches, ServiceSpiffeId own, CommonTlsContext tls) =>
        (_sidecar, _proxy, _watches, _own, _tls) = (
            sidecar,
            sidecar.Proxy ?? new AgentServiceProxy(),
            watches,
            own,
            tls
        );

    /// <summary>Returns null until the leaf certificate and the CA roots have arrived.</summary>
    public static ApiResources? Build(AgentService sidecar, SidecarWatches watches, ProxyLog log)
    {
        if (
            watches is not { Leaf.Value: { } leaf, Roots.Value.Roots: { } roots }
            || !SpiffeUri.TryParse(leaf.ServiceURI, out var id, out _)
            || id is not ServiceSpiffeId own
        )
        {
            return null;
        }

        foreach (var (upstream, _) in watches.Upstreams.Where(static it => it.Watch is null))
        {
            log.Note(
                $"the proxy opens no listener for the upstream {upstream.DestinationName}, because the upstream is in "
                    + $"the peer {upstream.DestinationPeer} and the proxy runs without xDS"
            );
        }

        if (NeedsExternalAuthorization(sidecar))
        {
            log.Note(
                "the proxy opens no listeners, because the service has the extension builtin/ext-authz, which the "
                    + "proxy cannot enforce without xDS. Give the proxy the agent's gRPC port, or remove the extension"
            );
        }

        var tls = new CommonTlsContext
        {
            TlsCertificates =
            {
                new TlsCertificate
                {
                    CertificateChain = new() { InlineString = leaf.CertPEM },
                    PrivateKey = new() { InlineString = leaf.PrivateKeyPEM },
                },
            },
            ValidationContext = new()
            {
                TrustedCa = new() { InlineString = string.Join('\n', roots.Select(static it => it.RootCert)) },
            },
        };
        return new ApiResources(sidecar, watches, own, tls);
    }

    /// <summary>The clusters by name. A value is null until the cluster's data has arrived.</summary>
    public Dictionary<string, IMessage?> Clusters()
    {
        var all = new Dictionary<string, IMessage?>
        {
            [Application] = BuildCluster(
                Application,
                [ApplicationAddress()],
                ReadTimeout(_proxy.Config, "local_connect_timeout_ms", 1000)
            ),
        };
        foreach (var (upstream, watch) in _watches.Upstreams)
        {
            all[FormatClusterName(upstream)] = watch?.Value is { } found ? BuildCluster(upstream, found) : null;
        }

        return all;
    }

    /// <summary>The listeners by name. A value is null until the listener's data has arrived.</summary>
    /// <param name="isIPv6Node">Whether an upstream without an address listens on <c>::1</c> too.</param>
    public Dictionary<string, IMessage?> Listeners(bool isIPv6Node)
    {
        var all = new Dictionary<string, IMessage?>();
        if (NeedsExternalAuthorization(_sidecar))
        {
            return all;
        }

        if (_watches.Verdicts is { } verdicts)
        {
            all[PublicListenerName] = verdicts.Value is { } known ? PublicListener(known) : null;
        }

        foreach (var (upstream, watch) in _watches.Upstreams)
        {
            foreach (var address in ListAddresses(upstream, isIPv6Node))
            {
                var place = address.Pipe?.Path ?? $"{address.SocketAddress.Address}:{upstream.LocalBindPort}";
                all[$"{upstream.DestinationName}:{place}"] = watch?.Value is null
                    ? null
                    : new Listener
                    {
                        Address = address,
                        FilterChains = { new FilterChain { Filters = { To(FormatClusterName(upstream)) } } },
                    };
            }
        }

        return all;
    }

    private Address[] ListAddresses(AgentUpstream upstream, bool isIPv6Node)
    {
        var port = upstream.LocalBindPort;
        if (port <= 0)
        {
            var pipe = new Pipe { Path = upstream.LocalBindSocketPath, Mode = ParseMode(upstream.LocalBindSocketMode) };
            return [new Address { Pipe = pipe }];
        }

        if (upstream.LocalBindAddress.Length > 0)
        {
            return [CreateAddress(upstream.LocalBindAddress, port)];
        }

        return isIPv6Node && IPv6Upstreams.IsPortFree(_proxy.ToConfig(), port)
            ? [CreateAddress(Loopback, port), CreateAddress("::1", port)]
            : [CreateAddress(Loopback, port)];
    }

    private static bool NeedsExternalAuthorization(AgentService sidecar) =>
        sidecar.Proxy?.EnvoyExtensions?.Any(static it => it.Name == EnvoyExtensionRules.ExtAuthz) == true;

    private Listener PublicListener(CallerVerdicts verdicts)
    {
        var rules = new RBAC { Action = verdicts.AllowsOthers ? RBAC.Types.Action.Deny : RBAC.Types.Action.Allow };
        rules.Policies["intentions"] = new Policy
        {
            Permissions = { new Permission { Any = true } },
            Principals =
            {
                verdicts.Exceptions.Select(it => new Principal
                {
                    Authenticated = new() { PrincipalName = new() { Suffix = $"/svc/{MeshNaming.SpiffeSegment(it)}" } },
                }),
            },
        };
        if (verdicts.AllowsOthers)
        {
            // Deny clients that are not services, as the agent's `authorize` endpoint does. Agents and mesh gateways
            // also have mesh certificates.
            var service = new StringMatcher
            {
                SafeRegex = new() { Regex = MeshNaming.ServiceIdPattern(MeshNaming.AnySegment, MeshNaming.AnySegment) },
            };
            rules
                .Policies["intentions"]
                .Principals.Add(new Principal { NotId = new() { Authenticated = new() { PrincipalName = service } } });
        }

        var chain = new FilterChain
        {
            Filters =
            {
                new Filter { TypedConfig = Any.Pack(new NetworkRbac { Rules = rules }) },
                To(Application),
            },
            TransportSocket = new()
            {
                TypedConfig = Any.Pack(
                    new DownstreamTlsContext { CommonTlsContext = _tls, RequireClientCertificate = true }
                ),
            },
        };
        var host = Setting(_proxy.Config, "bind_address") ?? (_sidecar.Address is "" ? "0.0.0.0" : _sidecar.Address);
        var port = int.TryParse(Setting(_proxy.Config, "bind_port"), CultureInfo.InvariantCulture, out var given)
            ? given
            : _sidecar.Port;
        return new Listener
        {
            Address = CreateAddress(host, port),
            TrafficDirection = TrafficDirection.Inbound,
            FilterChains = { chain },
        };
    }

    private Address ApplicationAddress()
    {
        if (
            Setting(_proxy.Config, "local_service_address") is { } both
            && HostPort.Split(both) is var (host, digits)
            && int.TryParse(digits, CultureInfo.InvariantCulture, out var port)
        )
        {
            return CreateAddress(host.Length > 0 ? host : Loopback, port);
        }

        if (_proxy.LocalServiceSocketPath.Length > 0)
        {
            return new Address { Pipe = new() { Path = _proxy.LocalServiceSocketPath } };
        }

        return CreateAddress(
            _proxy.LocalServiceAddress is "" ? Loopback : _proxy.LocalServiceAddress,
            _proxy.LocalServicePort
        );
    }

    private Cluster BuildCluster(AgentUpstream upstream, UpstreamInstances found)
    {
        var expected = _own with
        {
            Service = found.Service,
            Datacenter = found.Datacenter is "" ? _own.Datacenter : found.Datacenter,
        };
        var tls = _tls.Clone();
        tls.ValidationContext.MatchSubjectAltNames.Add(new StringMatcher { Exact = expected.ToString() });
        var addresses = found.Instances.Select(static it =>
            CreateAddress(
                it.Service?.Address is { Length: > 0 } own ? own : it.Node?.Address ?? "",
                it.Service?.Port ?? 0
            )
        );
        var cluster = BuildCluster(
            FormatClusterName(upstream),
            addresses,
            ReadTimeout(upstream.Config, "connect_timeout_ms", 10_000)
        );
        var sni = MeshNaming.ServiceSni(expected.Service, expected.Datacenter, expected.Host);
        cluster.TransportSocket = new()
        {
            TypedConfig = Any.Pack(new UpstreamTlsContext { CommonTlsContext = tls, Sni = sni }),
        };
        return cluster;
    }

    private string FormatClusterName(AgentUpstream upstream)
    {
        var datacenter = upstream.Datacenter is "" ? _own.Datacenter : upstream.Datacenter;
        var name =
            upstream.DestinationType == "prepared_query"
                ? MeshNaming.QuerySni(upstream.DestinationName, datacenter, _own.Host)
                : MeshNaming.ServiceSni(upstream.DestinationName, datacenter, _own.Host);
        return name + upstream.DestinationPeer;
    }

    private static Cluster BuildCluster(string name, IEnumerable<Address> addresses, Duration connectTimeout) =>
        new()
        {
            Name = name,
            ConnectTimeout = connectTimeout,
            LoadAssignment = new()
            {
                Endpoints =
                {
                    new LocalityLbEndpoints
                    {
                        LbEndpoints =
                        {
                            addresses.Select(static it => new LbEndpoint { Endpoint = new() { Address = it } }),
                        },
                    },
                },
            },
        };

    private static Filter To(string cluster) => new() { TypedConfig = Any.Pack(new TcpProxy { Cluster = cluster }) };

    private static Address CreateAddress(string host, int port) =>
        new()
        {
            SocketAddress = new() { Address = host, PortValue = (uint)port },
        };

    private static uint ParseMode(string octal) =>
        octal.Length is > 0 and < 6 && octal.All(static it => it is >= '0' and <= '7') ? Convert.ToUInt32(octal, 8) : 0;

    private static Duration ReadTimeout(
        IReadOnlyDictionary<string, object?>? settings,
        string key,
        int fallbackMilliseconds
    ) =>
        TimeSpan
            .FromMilliseconds(
                int.TryParse(Setting(settings, key), CultureInfo.InvariantCulture, out var given) && given > 0
                    ? given
                    : fallbackMilliseconds
            )
            .ToDuration();

    private static string? Setting(IReadOnlyDictionary<string, object?>? settings, string key) =>
        Convert.ToString(ProxySettings.Find(settings, key), CultureInfo.InvariantCulture) is { Length: > 0 } text
            ? text
            : null;
}
