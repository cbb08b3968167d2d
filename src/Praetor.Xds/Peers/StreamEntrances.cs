using System.Globalization;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Config.Listener.V3;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Mesh.Names;
using Praetor.Model.Catalog;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using EnvoyHealth = Envoy.Config.Core.V3.HealthStatus;

namespace Praetor.Xds.Peers;

/// <summary>
/// With <c>PeerThroughMeshGateways</c>, makes a mesh gateway forward incoming and outgoing peering streams by their
/// SNI. TLS stays end to end between the servers.
/// </summary>
internal sealed class StreamEntrances(RenderContext context, Gateway gateway, ResourceSet resources)
{
    private readonly List<(string ServerName, string StatPrefix)> _passed = [];

    /// <summary>
    /// Adds a cluster for our own servers, and one for the servers of each peer that this cluster dials.
    /// </summary>
    public void Add(TrustRoots roots, UpstreamConnectionOptions? keepalive)
    {
        if (MeshIdentity.FindMesh(context)?.Peering?.PeerThroughMeshGateways != true)
        {
            return;
        }

        var own = $"server.{context.AgentSettings.Datacenter}.peering.{roots.TrustDomain}";
        resources.Add(new OwnServers(own));
        resources.Add(gateway.Discovered(own));
        _passed.Add((own, "mesh_gateway_local_peering_server"));
        foreach (var peer in (context.Read(new DialedServersQuery()) ?? []).GroupBy(static it => it.ServerName))
        {
            // The name comes from the peering token. It must not capture connections for a service or for our servers.
            if (
                peer.Key.Split('.') is not ["server", _, "peering", _, ..]
                || !TrustedPeers.IsHostName(peer.Key)
                || NameCase
                    .Lower(peer.Key)
                    .Contains(MeshNaming.InternalSuffix(roots.TrustDomain), StringComparison.Ordinal)
                || NameCase
                    .Lower(peer.Key)
                    .Contains(MeshNaming.ExternalSuffix(roots.TrustDomain), StringComparison.Ordinal)
                || NameCase.Same(peer.Key, own)
            )
            {
                context.Note(
                    $"the peering stream to {GoQuote.Quote(peer.Key)} is not forwarded, because that is not a valid server name for a peer"
                );
                continue;
            }

            var cluster = BuildCluster(peer.Key, peer);
            cluster.UpstreamConnectionOptions = keepalive;
            resources.Add(cluster);
            _passed.Add((peer.Key, "mesh_gateway_remote_peering_servers"));
        }
    }

    /// <summary>The filter chains of the listener at one address.</summary>
    public IEnumerable<FilterChain> ChainsAt(BindAddress address) =>
        _passed.Select(it => new FilterChain
        {
            FilterChainMatch = new FilterChainMatch { ServerNames = { it.ServerName } },
            Filters =
            {
                gateway.Style.Tcp(
                    context,
                    $"{it.StatPrefix}.{address.Name}.{context.AgentSettings.Datacenter}",
                    it.ServerName
                ),
            },
        });

    /// <summary>EDS does not support host names, so a peer with host names gets a DNS cluster.</summary>
    private Cluster BuildCluster(string name, IEnumerable<DialedServer> servers)
    {
        if (BuildEndpoints(servers).FindAll(static it => !HasIP(it)) is { Count: > 0 } named)
        {
            return gateway.BuildNamedCluster(name, named);
        }

        resources.Add(new PeerServers(name));
        return gateway.Discovered(name);
    }

    private static List<LbEndpoint> BuildEndpoints(IEnumerable<DialedServer> servers) =>
        [
            .. from server in servers
            let address = HostPort.Split(server.Address) ?? (Host: "", Port: "")
            let port = ushort.TryParse(address.Port, CultureInfo.InvariantCulture, out var number) ? number : 0
            where port > 0 && (Basics.ParseIP(address.Host) is not null || TrustedPeers.IsHostName(address.Host))
            select EndpointAt(address.Host, port),
        ];

    private static LbEndpoint EndpointAt(string host, int port) =>
        new() { Endpoint = new Endpoint { Address = Basics.CreateAddress(host, port) } };

    private static bool HasIP(LbEndpoint endpoint) =>
        Basics.ParseIP(endpoint.Endpoint.Address.SocketAddress.Address) is not null;

    /// <summary>The endpoints of a cluster of servers, which have no weights.</summary>
    private abstract record Servers(string Cluster) : Assignment
    {
        public override string Subject => $"the endpoints of {GoQuote.Quote(Cluster)}";

        protected abstract IEnumerable<LbEndpoint>? Find(RenderContext context);

        protected override XdsResource? Render(RenderContext context)
        {
            var found = Find(context)?.Where(HasIP).ToList();
            if (found is [])
            {
                context.Note($"{Subject}: there is none");
            }

            var assignment = new ClusterLoadAssignment
            {
                ClusterName = Cluster,
                Endpoints = { new LocalityLbEndpoints { LbEndpoints = { found ?? [] } } },
            };
            return XdsResource.Create(ResourceType.Assignment, Cluster, assignment, context.Budget) with
            {
                IsPlaceholder = found is null,
            };
        }
    }

    /// <summary>Marks failed servers as unhealthy, so that peers do not waste attempts on them.</summary>
    private sealed record OwnServers(string Cluster) : Servers(Cluster)
    {
        protected override IEnumerable<LbEndpoint>? Find(RenderContext context) =>
            context
                .Read(new PeeringPortsQuery())
                ?.All.Select(static it =>
                {
                    var endpoint = EndpointAt(it.Host, it.Port);
                    endpoint.HealthStatus =
                        it.Health == HealthStatus.Critical ? EnvoyHealth.Unhealthy : EnvoyHealth.Unknown;
                    return endpoint;
                });
    }

    private sealed record PeerServers(string Cluster) : Servers(Cluster)
    {
        protected override IEnumerable<LbEndpoint>? Find(RenderContext context) =>
            context.Read(new DialedServersQuery()) is { } all
                ? BuildEndpoints(all.Where(it => it.ServerName == Cluster))
                : null;
    }
}
