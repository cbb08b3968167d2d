using System.Text;
using Microsoft.AspNetCore.Http;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;

namespace Praetor.Http.Serving;

/// <summary>Enforces blocked endpoints, and the restrictions on where write requests may come from.</summary>
internal static class AccessRules
{
    public const string Blocked = "Endpoint is blocked by agent configuration";

    /// <summary>Returns why the request is rejected, or null. Rules that Consul also has use Consul's text.</summary>
    public static string? Validate(ApiExchange exchange, ApiSettings settings)
    {
        foreach (var prefix in settings.BlockedPrefixes)
        {
            if (exchange.Target.Path.StartsWith(Encoding.UTF8.GetBytes(prefix)))
            {
                return Blocked;
            }
        }

        if (Reads(exchange.Method))
        {
            return null;
        }

        if (BrowserRules.IsFromOtherSite(exchange, settings))
        {
            return "Cross-site write requests are not allowed. If a reverse proxy replaces the Host header, see http_config.allowed_hosts";
        }

        if (settings.WritersFrom.Count == 0 || IsWriter(exchange, settings))
        {
            return null;
        }

        return "Access is restricted";
    }

    /// <summary>Whether the request would bypass the block of one of Consul's endpoints.</summary>
    public static bool BypassesBlock(Route route, QueryParameters query, IReadOnlyList<string> blocked) =>
        blocked.Count > 0 && route.ConsulPaths is { } listPaths && Overlap(listPaths(query), blocked);

    private static bool Overlap(IEnumerable<string> paths, IReadOnlyList<string> blocked) =>
        paths.Any(path =>
            blocked.Any(prefix =>
                path.StartsWith(prefix, StringComparison.Ordinal)
                || (path.EndsWith('/') && prefix.StartsWith(path, StringComparison.Ordinal))
            )
        );

    /// <summary>Whether requests with this HTTP method change nothing.</summary>
    public static bool Reads(string method) =>
        HttpMethods.IsGet(method) || HttpMethods.IsHead(method) || HttpMethods.IsOptions(method);

    private static bool IsWriter(ApiExchange exchange, ApiSettings settings)
    {
        // A client on a unix socket has no address, and is on this machine.
        if (exchange.ClientAddress is not { } client)
        {
            return true;
        }

        return settings.WritersFrom.Any(network => network.Contains(client));
    }
}
