using Praetor.Acl.Authorizer;
using Praetor.Foundation.Limits;
using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Server.Coordinates;
using Praetor.State;
using Praetor.State.PreparedQueries;

namespace Praetor.Server.PreparedQueries;

/// <summary>Executes prepared queries on one version of the state. May be called from any thread.</summary>
/// <param name="settings">Names the datacenter.</param>
/// <param name="random">Shuffles the instances. It must not be shared.</param>
internal sealed class QueryLookup(ServerSettings settings, Random random)
{
    private const string NearAgent = "_agent";
    private const string NearClient = "_ip";

    /// <summary>
    /// As in Consul, the source node's own instance moves to the front only if it is among this many results.
    /// </summary>
    private const int OwnPlaceMax = 10;

    // Enough for thousands of typical regular expressions. An expression of 100 characters can take a megabyte, which
    // the state quota does not count.
    private const int TemplateBytesMax = 10_000_000;

    // The query object works as a cache key, because the state store returns the same object until the query changes.
    private readonly KeptEncodings<PreparedQuery, QueryTemplate> _templates = new(TemplateBytesMax);

    // Guards random: Random is not thread-safe.
    private readonly Lock _randomLock = new();

    /// <summary>The query that an ID or name stands for, rendered if it is a template.</summary>
    public RpcResult<PreparedQuery> Find(StateView view, PreparedQueryExecuteRequest request)
    {
        if (view.FindPreparedQuery(request.QueryIDOrName) is not { } query)
        {
            return RpcError.QueryNotFound;
        }

        if (query.Template.Type.Length == 0)
        {
            return query;
        }

        if (_templates.Find(query) is not { } template)
        {
            if (!QueryTemplate.TryRead(query, out template, out var unreadable))
            {
                return RpcError.Invalid(unreadable);
            }

            _templates.Add(query, template, template.PatternBytes);
        }

        return template.TryRender(request.QueryIDOrName, request.Agent.Segment, out var rendered, out var fault)
            ? rendered
            : RpcError.Invalid(fault);
    }

    /// <summary>The healthy instances that the query asks for, in random order.</summary>
    /// <param name="view">The state.</param>
    /// <param name="query">The query, not a template.</param>
    /// <param name="connect">Whether instances for mesh traffic are wanted, whatever the query says.</param>
    /// <param name="permissions">What may be read.</param>
    /// <param name="limit">How many instances are wanted; 0 for all.</param>
    public PreparedQueryExecuteResponse Execute(
        StateView view,
        PreparedQuery query,
        bool connect,
        Authorizer permissions,
        int limit
    ) =>
        query.Service.SamenessGroup.Length > 0
            ? ExecuteInGroup(view, query, connect, permissions, limit)
            : ExecuteInCluster(view, query, connect, permissions, limit);

    /// <summary>
    /// Returns the result of the first sameness group member that has instances, or else of the last member. A missing
    /// group has no instances.
    /// </summary>
    private PreparedQueryExecuteResponse ExecuteInGroup(
        StateView view,
        PreparedQuery query,
        bool connect,
        Authorizer permissions,
        int limit
    )
    {
        var found = new PreparedQueryExecuteResponse
        {
            Service = query.Service.Service,
            Nodes = [],
            Dns = query.Dns,
            Datacenter = settings.Datacenter,
        };
        var members = view.SamenessGroup(null, query.Service.SamenessGroup).Value?.Clusters() ?? [];
        foreach (var (failovers, peer) in members.Index().TakeWhile(_ => found.Nodes is not { Count: > 0 }))
        {
            found = ExecuteInCluster(
                view,
                query with
                {
                    Service = query.Service with { Peer = peer },
                },
                connect,
                permissions,
                limit
            ) with
            {
                Failovers = failovers,
            };
        }

        return found;
    }

    private PreparedQueryExecuteResponse ExecuteInCluster(
        StateView view,
        PreparedQuery query,
        bool connect,
        Authorizer permissions,
        int limit
    )
    {
        var service = query.Service;
        var (_, instances) =
            connect || service.Connect
                ? view.CheckConnectServiceNodes(null, new ServiceKey(service.Service, service.Peer))
                : view.CheckServiceNodes(null, new ServiceKey(service.Service, service.Peer));
        var readable = permissions.ReadableInstances(instances);

        // Skip building the filter for an empty list. A failover runs the query for each peer, and most peers have no
        // instances.
        CheckServiceNode[] wanted =
            readable.Count == 0
                ? []
                : [.. Shuffle(readable).Where(BuildCondition(service)).Take(limit > 0 ? limit : int.MaxValue)];
        return new PreparedQueryExecuteResponse
        {
            Service = service.Service,
            Nodes = wanted,
            Dns = query.Dns,
            Datacenter = service.Peer.Length == 0 ? settings.Datacenter : "",
            PeerName = service.Peer,
            ResultsFilteredByAcls = readable.Count < instances.Count,
        };
    }

    /// <summary>
    /// A Fisher-Yates shuffle that takes one step for each item that is read. It records the swaps instead of copying the list.
    /// </summary>
    private IEnumerable<CheckServiceNode> Shuffle(IReadOnlyList<CheckServiceNode> instances)
    {
        var moved = new Dictionary<int, int>();
        for (var last = instances.Count - 1; last >= 0; last--)
        {
            var place = Draw(last + 1);
            yield return instances[moved.GetValueOrDefault(place, place)];
            moved[place] = moved.Remove(last, out var swapped) ? swapped : last;
        }
    }

    private int Draw(int count)
    {
        lock (_randomLock)
        {
            return random.Next(count);
        }
    }

    /// <summary>Whether <see cref="NearestFirst"/> may reorder the instances, and therefore needs all of them.</summary>
    public bool Sorts(StateView view, PreparedQuery query, PreparedQueryExecuteRequest request) =>
        ResolveSource(view, query, request).Node.Length > 0;

    /// <summary>
    /// Sorts the instances by distance from the source node of the request, or else of the query. The node's own
    /// instance comes first if it is among the ten nearest.
    /// </summary>
    public PreparedQueryExecuteResponse NearestFirst(
        StateView view,
        PreparedQueryExecuteResponse found,
        PreparedQuery query,
        PreparedQueryExecuteRequest request
    )
    {
        var source = ResolveSource(view, query, request);
        var sorted = (found.Nodes ?? []).NearestFirst(source, settings, view, GetNodeName).ToList();
        var own = sorted.FindIndex(instance => source.Node.Length > 0 && GetNodeName(instance) == source.Node);
        if (own is > 0 and < OwnPlaceMax && !settings.IsOtherDatacenter(source.Datacenter))
        {
            var instance = sorted[own];
            sorted.RemoveAt(own);
            sorted.Insert(0, instance);
        }

        return found with
        {
            Nodes = sorted,
        };
    }

    private QuerySource ResolveSource(StateView view, PreparedQuery query, PreparedQueryExecuteRequest request)
    {
        var source =
            request.Source.Node.Length > 0
                ? request.Source
                : new QuerySource { Datacenter = settings.Datacenter, Node = query.Service.Near };
        return source.Node switch
        {
            NearAgent => request.Agent,
            NearClient => new QuerySource
            {
                Datacenter = settings.Datacenter,
                Node = view.NodeWithAddress(request.Source.IP)?.Name ?? "",
            },
            _ => source,
        };
    }

    private static string GetNodeName(CheckServiceNode instance) => instance.Node?.Name ?? "";

    private static Func<CheckServiceNode, bool> BuildCondition(ServiceQuery query)
    {
        var ignored = query.IgnoreCheckIDs?.ToHashSet(StringComparer.Ordinal);
        var tags = query.Tags is { Count: > 0 } all
            ? new TagCondition(
                required: [.. all.Where(static tag => !tag.StartsWith('!'))],
                excluded: [.. all.Where(static tag => tag.StartsWith('!')).Select(static tag => tag[1..])]
            )
            : TagCondition.None;
        var ofNodes = new Dictionary<IReadOnlyList<HealthCheck>, bool>();
        return instance =>
            (
                instance.Checks is JoinedChecks joined
                    ? PassOnce(joined.OfNode) && Pass(joined.Own)
                    : Pass(instance.Checks ?? [])
            )
            && InstanceFilter.HasMeta(instance.Node?.Meta, query.NodeMeta)
            && InstanceFilter.HasMeta(instance.Service?.Meta, query.ServiceMeta)
            && tags.IsMetBy(instance.Service?.Tags);

        bool PassOnce(IReadOnlyList<HealthCheck> shared) =>
            ofNodes.TryGetValue(shared, out var pass) ? pass : ofNodes[shared] = Pass(shared);

        bool Pass(IReadOnlyList<HealthCheck> checks) =>
            checks.All(check => IsHealthy(query, check) || ignored?.Contains(check.CheckID) == true);
    }

    private static bool IsHealthy(ServiceQuery query, HealthCheck check) =>
        query.OnlyPassing ? check.Status == HealthStatus.Passing : !HealthStatus.IsDown(check.Status);
}
