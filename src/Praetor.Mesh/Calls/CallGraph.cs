using Praetor.Mesh.Intentions;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;

namespace Praetor.Mesh.Calls;

/// <summary>Builds the topology of a datacenter from its sidecars, gateways, intentions and traffic. Pure.</summary>
/// <param name="intentions">The intentions in order of precedence.</param>
/// <param name="allowsByDefault">Whether a call is allowed if no intention matches.</param>
/// <param name="isKnown">Whether a destination's intentions are complete. ACL filtering may have removed some.</param>
public sealed class CallGraph(IReadOnlyList<Intention> intentions, bool allowsByDefault, Func<string, bool> isKnown)
{
    private const string Any = ServiceIntentions.Wildcard;

    // Limits the characters of all edges' names, with an allowance for each edge. This allows about 10,000 edges, five
    // times what the web UI is designed for. One registration can name thousands of upstreams, each of which repeats
    // its service's name.
    private const int SizeMax = 1_000_000;
    private const int EdgeSize = 64;

    private readonly ILookup<(string Source, string Destination), Intention> _byEnds = intentions
        .Where(static it => it.SourcePeer.Length == 0)
        .ToLookup(static it => (it.SourceName, it.DestinationName));

    public MeshTopology Build(ServiceDump proxies, string datacenter, IReadOnlyList<EdgeTraffic> traffic)
    {
        var declared = DeclaredIn(proxies, datacenter).ToHashSet();

        // A mesh gateway passes on the calls of other services, so no intention applies to its own name.
        var meshGateways = (proxies.Nodes ?? [])
            .Where(static it => it.Service?.Kind == ServiceKinds.MeshGateway)
            .Select(static it => it.Service?.Service)
            .ToHashSet(StringComparer.Ordinal);
        var observed = traffic
            .Where(it => !meshGateways.Contains(it.Source))
            .ToLookup(static it => (it.Source, it.Destination));
        var pairs = declared
            .Union(_byEnds.Select(static it => it.Key))
            .Union(observed.Select(static it => it.Key))
            .Where(static it => it is (not Any, not Any))
            .ToList();
        var edges = Limited(pairs)
            .OrderBy(static it => it.Source, StringComparer.Ordinal)
            .ThenBy(static it => it.Destination, StringComparer.Ordinal)
            .Select(it =>
                Decided(it) with
                {
                    Declared = declared.Contains(it),
                    Traffic = observed[it].FirstOrDefault(),
                }
            )
            .ToList();
        return new MeshTopology
        {
            Services = [.. ListServices(proxies, edges)],
            Edges = edges,
            Truncated = edges.Count < pairs.Count,
        };
    }

    /// <summary>Whether the deciding intention looks at each request: its path, method, headers or JWT.</summary>
    internal static bool IsConditional(Intention? deciding) =>
        deciding is { Permissions.Count: > 0 } or { Action: "allow", Jwt: not null };

    private static IEnumerable<MeshService> ListServices(ServiceDump proxies, List<MeshEdge> edges)
    {
        var instances = (proxies.Nodes ?? []).ToLookup(
            static it => GetServiceName(it.Service ?? NodeService.Empty),
            StringComparer.Ordinal
        );
        var links = (proxies.Gateways ?? []).Where(static it => it.Service.Name != Any).ToList();
        var terminating = links
            .Where(static it => it.GatewayKind == ServiceKinds.TerminatingGateway)
            .ToLookup(static it => it.Service.Name, static it => it.Gateway.Name, StringComparer.Ordinal);

        // A gateway without instances is known only from its config entry.
        var configured = links.ToLookup(
            static it => it.Gateway.Name,
            static it => it.GatewayKind,
            StringComparer.Ordinal
        );
        return instances
            .Select(static it => it.Key)
            .Concat(terminating.SelectMany(static it => it.Append(it.Key)))
            .Union(edges.SelectMany(static it => new[] { it.Source, it.Destination }), StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .Select(name => new MeshService
            {
                Name = name,
                Kind =
                    instances[name]
                        .Select(static it => it.Service?.Kind)
                        .Concat(configured[name])
                        .FirstOrDefault(static it => it != ServiceKinds.ConnectProxy)
                    ?? "",
                Gateways = terminating.Contains(name) ? [.. terminating[name]] : null,
                Sidecars = instances[name].Count(),
                Healthy = instances[name].Count(InstanceFilter.IsNotCritical),
            });
    }

    /// <summary>A sidecar appears under the name of its service, and a gateway under its own name.</summary>
    private static string GetServiceName(NodeService proxy) =>
        proxy.Proxy.DestinationServiceName is { Length: > 0 } service ? service : proxy.Service;

    /// <summary>
    /// Applies the size limit. It first drops the edges of the services with the most edges, so that one service cannot
    /// crowd out the others.
    /// </summary>
    private static IEnumerable<(string Source, string Destination)> Limited(
        List<(string Source, string Destination)> pairs
    )
    {
        var outgoing = pairs
            .CountBy(static it => it.Source, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        var incoming = pairs
            .CountBy(static it => it.Destination, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        var size = 0L;
        return pairs
            .OrderBy(it => Math.Max(outgoing[it.Source], incoming[it.Destination]))
            .TakeWhile(it => (size += it.Source.Length + it.Destination.Length + EdgeSize) <= SizeMax);
    }

    private static IEnumerable<(string Source, string Destination)> DeclaredIn(
        ServiceDump proxies,
        string datacenter
    ) =>
        (
            from instance in proxies.Nodes ?? []
            let proxy = (instance.Service ?? NodeService.Empty).Proxy
            from upstream in proxy.Upstreams ?? []
            where upstream is { DestinationPeer: "", DestinationType: "" or "service", CentrallyConfigured: false }
            where upstream.Datacenter.Length == 0 || upstream.Datacenter == datacenter
            select (proxy.DestinationServiceName, upstream.DestinationName)
        ).Concat(
            from link in proxies.Gateways ?? []
            where link.GatewayKind != ServiceKinds.TerminatingGateway
            select (link.Gateway.Name, link.Service.Name)
        );

    private MeshEdge Decided((string Source, string Destination) ends)
    {
        (string, string)[] covering = [ends, (Any, ends.Destination), (ends.Source, Any), (Any, Any)];
        var deciding = IntentionSet.Deciding(
            IntentionSet.Ordered(covering.SelectMany(it => _byEnds[it])),
            ends.Source,
            ends.Destination
        );
        var isUnknown = !isKnown(ends.Destination) || deciding is { SourceSamenessGroup.Length: > 0 };
        return new MeshEdge
        {
            Source = ends.Source,
            Destination = ends.Destination,
            Action = isUnknown ? "unknown" : DecideAction(deciding),
            Intention = isUnknown || deciding is null ? null : [deciding.SourceName, deciding.DestinationName],
        };
    }

    private string DecideAction(Intention? deciding)
    {
        if (IsConditional(deciding))
        {
            return "conditional";
        }

        return IntentionSet.AllowsConnection(deciding, allowsByDefault) ? "allow" : "deny";
    }
}
