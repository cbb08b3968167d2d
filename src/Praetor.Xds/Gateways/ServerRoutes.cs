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
/// Renders the resources with which a mesh gateway with <c>-expose-servers</c> carries the connections between servers.
/// A connection to one server has the SNI <c>node.server.dc.consul</c>, which a filter chain matches. A connection to
/// any server has the SNI <c>server.dc.consul</c>, which is the name of a cluster.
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

    /// <summary>Returns null for a gateway that does not expose servers.</summary>
    public static ServerRoutes? Create(RenderContext context, NodeService gateway) =>
        MetadataRules.ExposesServers(gateway) ? new ServerRoutes(context) : null;

    /// <summary>
    /// Adds the datacenters from the federation states to the datacenters of the WAN pool. A datacenter appears in the
    /// pool only after the gateways have connected it.
    /// </summary>
    public IEnumerable<string> With(IEnumerable<string> datacenters) =>
        datacenters.Union(_federated, StringComparer.Ordinal).Order(StringComparer.Ordinal);

    /// <summary>
    /// Returns a query that finds the gateways of another datacenter without calling that datacenter. Returns null if
    /// the datacenter has no federation state with gateways.
    /// </summary>
    public InstancesQuery? BuildGatewaysQuery(string datacenter) =>
        _federated.Contains(datacenter) ? new FederatedGatewaysQuery(datacenter, AreForServers: false) : null;

    public void AddClusters(Gateway gateway, UpstreamConnectionOptions? keepalive, ResourceSet resources)
    {
        foreach (var datacenter in _federated)
        {
            var gateways = new LoadAssignment(
                GetName(datacenter),
                new FederatedGatewaysQuery(datacenter, AreForServers: true)
            );
            var cluster = gateway.Reaching(_context, gateways, resources);
            cluster.UpstreamConnectionOptions = keepalive;
            resources.Add(cluster);
        }

        foreach (
            var servers in _nodes
                .Select(it => new ServerAssignment($"{it}.{GetName(Own)}", it))
                .Append(new(GetName(Own), Node: null))
        )
        {
            resources.Add(servers);
            resources.Add(gateway.Discovered(servers.Cluster));
        }
    }

    /// <summary>Renders the filter chains for one listener, given the name of its bind address.</summary>
    public IEnumerable<FilterChain> Chains(ListenerStyle style, string listener)
    {
        return
        [
            .. _federated.Select(it => Chain($"*.{GetName(it)}", $"mesh_gateway_remote.{listener}.{it}", GetName(it))),
            .. _nodes
                .Select(it => $"{it}.{GetName(Own)}")
                .Select(it => Chain(it, $"mesh_gateway_local_server.{listener}.{Own}", it)),
        ];

        FilterChain Chain(string name, string statPrefix, string cluster) =>
            new()
            {
                FilterChainMatch = new FilterChainMatch { ServerNames = { name } },
                Filters = { style.Tcp(_context, statPrefix, cluster) },
            };
    }

    private string GetName(string datacenter) =>
        $"server.{datacenter}.{(_context.AgentSettings.Domains is [var domain, ..] ? domain : "consul")}";

    /// <summary>Renders the server port of one node as an endpoint, or of all servers if the node is null.</summary>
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
                where Basics.ParseIP(server.Port.Host) is not null && server.Port.Port is >= 0 and <= ushort.MaxValue
                select new LbEndpoint
                {
                    Endpoint = new Endpoint { Address = Basics.CreateAddress(server.Port.Host, server.Port.Port) },
                    // A connection to a named server ignores the server's health, because the WAN pool detects failures
                    // itself.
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
            return XdsResource.Create(ResourceType.Assignment, Cluster, assignment, context.Budget) with
            {
                IsPlaceholder = servers is null,
            };
        }
    }
}
