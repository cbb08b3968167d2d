using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;

namespace Praetor.Xds.Gateways;

/// <summary>An <c>http-route</c> and the one or more listeners that it is bound to on one port.</summary>
internal sealed record BoundRoute(HttpRoute Entry, IReadOnlyList<ApiGatewayListener> Listeners);

/// <summary>
/// The listeners of an API gateway that share a port, with the routes that the controller has bound to them, sorted by
/// name.
/// </summary>
internal sealed record ApiPort(List<ApiGatewayListener> Listeners, List<string> TcpRoutes, List<BoundRoute> HttpRoutes)
{
    public static List<ApiPort> ReadAll(RenderContext context, string gateway)
    {
        var entry = EntriesQuery.One<ApiGateway>(context, ConfigEntryKinds.ApiGateway, gateway);
        var bound = EntriesQuery.One<BoundApiGateway>(context, ConfigEntryKinds.BoundApiGateway, gateway);
        var byName = (bound?.Listeners ?? []).ToLookup(static it => it.Name, StringComparer.Ordinal);
        return [.. (entry?.Listeners ?? []).GroupBy(static it => it.Port).Select(it => Read(context, [.. it], byName))];
    }

    private static ApiPort Read(
        RenderContext context,
        List<ApiGatewayListener> listeners,
        ILookup<string, BoundListener> bound
    )
    {
        var http =
            from named in ListRoutes(ConfigEntryKinds.HttpRoute)
            let route = EntriesQuery.One<HttpRoute>(context, ConfigEntryKinds.HttpRoute, named.Key)
            where route is not null
            select new BoundRoute(route, [.. named]);
        return new(listeners, [.. ListRoutes(ConfigEntryKinds.TcpRoute).Select(static it => it.Key)], [.. http]);

        IEnumerable<IGrouping<string, ApiGatewayListener>> ListRoutes(string kind) =>
            (
                from listener in listeners
                from route in bound[listener.Name].SelectMany(static it => it.Routes ?? [])
                where route.Kind == kind
                group listener by route.Name
            ).OrderBy(static it => it.Key, StringComparer.Ordinal);
    }
}
