using System.Text.Json;

namespace Praetor.Cli.Troubleshooting;

/// <summary>The listeners, routes and clusters that an Envoy uses, from its <c>/config_dump</c>.</summary>
internal sealed class ConfigDump(JsonElement dump)
{
    private const string TransparentListener = "outbound_listener:";

    /// <summary>Envoy's errors for the listeners that it has rejected.</summary>
    public IEnumerable<string> Rejections => dump.TextsAt("configs.dynamic_listeners.error_state.details");

    /// <summary>One for each outbound listener, and for each filter chain of the transparent one.</summary>
    public IEnumerable<DumpedUpstream> Upstreams =>
        from listener in dump.At("configs.dynamic_listeners.active_state.listener")
        where listener.TextAt("traffic_direction") == "OUTBOUND"
        let isTransparent = listener.TextAt("name").StartsWith(TransparentListener, StringComparison.Ordinal)
        from chain in listener.At("filter_chains")
        select ReadUpstream(isTransparent ? "" : ReadId(listener), chain);

    public bool HasRoute(string name) => RoutesNamed(name).Any();

    public bool HasCluster(string name) => ClustersNamed(name).Any();

    /// <summary>
    /// The clusters that hold a cluster's endpoints: its failover targets, or else the cluster itself.
    /// </summary>
    public IReadOnlyList<string> ListMembers(string cluster) =>
        [
            .. ClustersNamed(cluster)
                .SelectMany(static it => it.TextsAt("cluster_type.typed_config.clusters"))
                .DefaultIfEmpty(cluster),
        ];

    /// <summary>
    /// Whether the cluster dials the address that the application dialed, and so has no endpoints of its own.
    /// </summary>
    public bool PassesThrough(string cluster) =>
        ClustersNamed(cluster).Any(static it => it.TextAt("type") == "ORIGINAL_DST");

    /// <summary>A listener is named after its upstream and its address.</summary>
    private static string ReadId(JsonElement listener)
    {
        var name = listener.TextAt("name");
        var suffix = listener.TextAt("address.pipe.path") is { Length: > 0 } path
            ? $":{path}"
            : $":{listener.TextAt("address.socket_address.address")}:{listener.TextAt("address.socket_address.port_value")}";
        return name.EndsWith(suffix, StringComparison.Ordinal) ? name[..^suffix.Length] : name;
    }

    private DumpedUpstream ReadUpstream(string id, JsonElement chain)
    {
        var route = chain.TextAt("filters.typed_config.rds.route_config_name");
        var routed =
            from table in chain.At("filters.typed_config.route_config").Concat(RoutesNamed(route))
            from action in table.At("virtual_hosts.routes.route")
            from cluster in action.TextsAt("cluster").Concat(action.TextsAt("weighted_clusters.clusters.name"))
            select cluster;
        return new DumpedUpstream
        {
            Id = id,
            Addresses = [.. chain.TextsAt("filter_chain_match.prefix_ranges.address_prefix")],
            Route = route,
            Clusters = [.. chain.TextsAt("filters.typed_config.cluster").Concat(routed).Distinct()],
        };
    }

    private IEnumerable<JsonElement> RoutesNamed(string name) =>
        dump.At("configs.dynamic_route_configs.route_config").Where(it => it.TextAt("name") == name);

    private IEnumerable<JsonElement> ClustersNamed(string name) =>
        dump.At("configs.dynamic_active_clusters.cluster")
            .Concat(dump.At("configs.static_clusters.cluster"))
            .Where(it => it.TextAt("name") == name);
}

/// <summary>Where Envoy sends the connections for one upstream.</summary>
internal sealed record DumpedUpstream
{
    /// <summary>The name of an explicit upstream; empty in transparent mode.</summary>
    public required string Id { get; init; }

    /// <summary>The IP addresses that lead to it in transparent mode.</summary>
    public required IReadOnlyList<string> Addresses { get; init; }

    /// <summary>The route configuration that its listener asks for; empty for none.</summary>
    public required string Route { get; init; }

    public required IReadOnlyList<string> Clusters { get; init; }
}
