using Envoy.Config.Cluster.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Config.Listener.V3;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using EnvoyHealth = Envoy.Config.Core.V3.HealthStatus;

namespace Praetor.Xds.Gateways;

/// <summary>
/// What a mesh gateway with <c>-expose-servers</c> has for the connections between servers. They name
/// <c>node.server.dc.consul</c>, which a filter chain matches, or <c>server.dc.consul</c> for any server, which is the
/// name of a cluster.
/// </summary>
internal sealed class ServerRoutes
{
    private readonly RenderContext _context;
    private readonly IReadOnlyList<string> _federated;
    private readonly List<string> _nodes;

    private ServerRoutes(RenderContext context)
    {
        _context = context;
        _federated = [.. (context.Read(new FederatedDatacentersQuery()) ?? []).Where(it => it != Own)];
        _nodes =
        [
            .. (context.Read(new ServerNodesQuery()) ?? [])
                .Select(static it => it.Node)
                .Where(static it => it.Length > 0 && !it.Contains('*', StringComparison.Ordinal)),
        ];
        if (_nodes.Count == 0)
        {
            context.Note(
                "no server is known; the token needs service:read for \"consul\", and node:read for the servers"
            );
        }
    }

    private string Own => _context.AgentSettings.Datacenter;

    /// <summary>Null for a gateway that does not expose servers.</summary>
    public static ServerRoutes? Of(RenderContext context, NodeService gateway) =>
        MetadataRules.ExposesServers(gateway) ? new ServerRoutes(context) : null;

    /// <summary>
    /// The datacenters that the WAN pool knows, and those that it will know once the gateways connect them.
    /// </summary>
    public IEnumerable<string> With(IEnumerable<string> datacenters) =>
        datacenters.Union(_federated, StringComparer.Ordinal).Order(StringComparer.Ordinal);

    /// <summary>
    /// Finds the gateways of another datacenter without a call to it; null if it has no federation state with gateways.
    /// </summary>
    public InstancesQuery? GatewaysOf(string datacenter) =>
        _federated.Contains(datacenter) ? new FederatedGatewaysQuery(datacenter, AreForServers: false) : null;

    public void AddClusters(Gateway gateway, UpstreamConnectionOptions? keepalive, ResourceSet resources)
    {
        foreach (var datacenter in _federated)
        {
            var gateways = new LoadAssignment(
                NameOf(datacenter),
                new FederatedGatewaysQuery(datacenter, AreForServers: true)
            );
            var cluster = gateway.Reaching(_context, gateways, resources);
            cluster.UpstreamConnectionOptions = keepalive;
            resources.Add(cluster);
        }

        foreach (
            var servers in _nodes
                .Select(it => new ServerAssignment($"{it}.{NameOf(Own)}", it))
                .Append(new(NameOf(Own), Node: null))
        )
        {
            resources.Add(servers);
            resources.Add(Clusters.Discovered(servers.Cluster, gateway.ConnectTimeout, gateway.Style.FetchTimeout));
        }
    }

    /// <summary>The chains of the listener that has this name among the gateway's addresses.</summary>
    public IEnumerable<FilterChain> Chains(ListenerStyle style, string listener)
    {
        return
        [
            .. _federated.Select(it => Chain($"*.{NameOf(it)}", $"mesh_gateway_remote.{listener}.{it}", NameOf(it))),
            .. _nodes
                .Select(it => $"{it}.{NameOf(Own)}")
                .Select(it => Chain(it, $"mesh_gateway_local_server.{listener}.{Own}", it)),
        ];

        FilterChain Chain(string name, string statPrefix, string cluster) =>
            new()
            {
                FilterChainMatch = new FilterChainMatch { ServerNames = { name } },
                Filters = { style.Tcp(_context, statPrefix, cluster) },
            };
    }

    private string NameOf(string datacenter) =>
        $"server.{datacenter}.{(_context.AgentSettings.Domains is [var domain, ..] ? domain : "consul")}";

    /// <summary>The server port of one node, or of all for null.</summary>
    private sealed record ServerAssignment(string Cluster, string? Node) : Assignment
    {
        public override string Subject => $"the endpoints of {GoQuote.Quote(Cluster)}";

        public override bool IsCommon => true;

        protected override XdsResource? Render(RenderContext context)
        {
            var servers = context.Read(new ServerNodesQuery());
            var endpoints =
                from server in servers ?? []
                where (Node ?? server.Node) == server.Node
                where Basics.IPOf(server.Port.Host) is not null && server.Port.Port is >= 0 and <= ushort.MaxValue
                select new LbEndpoint
                {
                    Endpoint = new Endpoint { Address = Basics.AddressOf(server.Port.Host, server.Port.Port) },
                    // Who names a server gets it, whatever its health: the WAN pool judges for itself.
                    HealthStatus =
                        Node is null && server.Port.Health == HealthStatus.Critical
                            ? EnvoyHealth.Unhealthy
                            : EnvoyHealth.Unknown,
                };
            var assignment = new ClusterLoadAssignment
            {
                ClusterName = Cluster,
                Endpoints = { new LocalityLbEndpoints { LbEndpoints = { endpoints } } },
            };
            return XdsResource.Of(ResourceType.Assignment, Cluster, assignment, context.Budget) with
            {
                IsPlaceholder = servers is null,
            };
        }
    }
}
