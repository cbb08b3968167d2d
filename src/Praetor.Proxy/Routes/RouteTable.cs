using Envoy.Config.Route.V3;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Routes;

/// <summary>
/// Finds the route of a request: the virtual host by <c>Host</c>, and then its first route that matches. Immutable.
/// </summary>
internal sealed class RouteTable
{
    private readonly Dictionary<string, RouteEntry[]> _exact = new(StringComparer.OrdinalIgnoreCase);

    // Envoy's order: `*.suffix` before `prefix.*` before `*`, and the longest first.
    private readonly List<(string Domain, RouteEntry[] Routes)> _wildcards;

    public RouteTable(RouteConfiguration configuration, TableContext context)
    {
        var all = (
            from host in configuration.VirtualHosts
            let routes = host.Routes.Select(route => RouteEntry.Compile(route, host, context)).ToArray()
            from domain in host.Domains
            select (Domain: domain, Routes: routes)
        ).ToLookup(static it => it.Domain is ['*', ..] or [.., '*']);
        foreach (var (domain, routes) in all[false])
        {
            _exact.TryAdd(domain, routes);
        }

        _wildcards =
        [
            .. all[true].OrderBy(static it => it.Domain[^1] == '*').ThenByDescending(static it => it.Domain.Length),
        ];
    }

    /// <summary>Null if there is none.</summary>
    public RouteEntry? Find(RequestAttributes request)
    {
        var host = request.Headers.Host.ToString();
        foreach (var route in _exact.GetValueOrDefault(host) ?? MatchWildcard(host))
        {
            if (route.Matches(request))
            {
                return route;
            }
        }

        return null;
    }

    private RouteEntry[] MatchWildcard(ReadOnlySpan<char> host)
    {
        foreach (var (domain, routes) in _wildcards)
        {
            var fits =
                domain[0] == '*'
                    ? host.EndsWith(domain.AsSpan(1), StringComparison.OrdinalIgnoreCase)
                    : host.StartsWith(domain.AsSpan(..^1), StringComparison.OrdinalIgnoreCase);
            if (fits && host.Length >= domain.Length)
            {
                return routes;
            }
        }

        return [];
    }
}
