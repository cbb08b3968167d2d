using Envoy.Config.Core.V3;
using Envoy.Config.Route.V3;
using Google.Protobuf.Collections;
using Praetor.Foundation.Text;
using Praetor.Xds.Authorization;

namespace Praetor.Xds.Peers;

/// <summary>
/// Keeps the routes of an exported service from changing the client's identity. A mesh gateway puts the client's
/// identity into <c>x-forwarded-client-cert</c> before it applies the routes, sidecars trust that header, and a
/// service's own token can write its routes.
/// </summary>
internal static class ExportedHeaders
{
    // The Connection header can mark the identity header for removal (RFC 9110, section 7.6.1). The other three decide
    // where a request ends, so a route that changes them could turn the body into a second request with an identity
    // header of its own.
    private static readonly string[] Protected =
    [
        CallerPatterns.HeaderName,
        "connection",
        "content-length",
        "transfer-encoding",
        "upgrade",
    ];

    /// <summary>Removes every change of a protected request header from the routes and their splits.</summary>
    /// <returns>The names of the headers whose changes were removed.</returns>
    public static SortedSet<string> Protect(IEnumerable<Route> routes)
    {
        var removed = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var route in routes)
        {
            Filter(route.RequestHeadersToAdd, route.RequestHeadersToRemove, removed);
            foreach (var split in route.Route_?.WeightedClusters?.Clusters ?? [])
            {
                Filter(split.RequestHeadersToAdd, split.RequestHeadersToRemove, removed);
            }
        }

        return removed;
    }

    private static void Filter(
        RepeatedField<HeaderValueOption> toAdd,
        RepeatedField<string> toRemove,
        SortedSet<string> removed
    )
    {
        removed.UnionWith(toAdd.Select(static it => it.Header.Key).Concat(toRemove).Where(IsProtected));
        var allowedToAdd = toAdd.Where(it => !removed.Contains(it.Header.Key)).ToList();
        var allowedToRemove = toRemove.Where(it => !removed.Contains(it)).ToList();
        toAdd.Clear();
        toAdd.Add(allowedToAdd);
        toRemove.Clear();
        toRemove.Add(allowedToRemove);
    }

    /// <summary>
    /// The next hop could read a name with a space or a colon as another name. CGI servers treat <c>_</c> and <c>-</c>
    /// alike.
    /// </summary>
    private static bool IsProtected(string name) =>
        name.Any(static it => it is <= ' ' or ':' or > '~')
        || Protected.Contains(NameCase.Lower(name).Replace('_', '-'));
}
