using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Catalog;

/// <summary>
/// Builds the replies of <c>Catalog.ListServices</c>. The state store computes the whole list once for each change.
/// This class selects from that list once for each combination of ACL rules and filters. Watchers with the same result
/// get the same object, so the HTTP API also encodes the result only once. Thread-safe.
/// </summary>
internal sealed class ServiceLists
{
    // The key is a version of the whole list, so the selections are freed together with that version.
    private readonly ConditionalWeakTable<object, Selections> _selections = [];

    public IndexedServices Read(
        DCSpecificRequest request,
        StateView view,
        WatchSet? watch,
        Authorizer permissions,
        RecordFilter<ServiceNode> filter
    )
    {
        var hasFilter = !filter.MatchesAll || request.NodeMetaFilters is not null;
        var (index, all) = view.Services(watch, request.PeerName, withNodes: hasFilter);
        if (all.Count == 0 || (!hasFilter && permissions.AllowsPrefix(AclResource.Service, AclAccess.Read, [])))
        {
            return new IndexedServices { Index = index, Services = all };
        }

        var selections = _selections.GetOrAdd(all, static _ => new());
        var key = new Key(index, permissions.RulesHash, request.Filter, JoinPairs(request.NodeMetaFilters));
        if (selections.Find(key) is { } known)
        {
            return known;
        }

        var readable = all.Where(it => CanRead(it.Key)).ToList();
        var services = readable.Count == all.Count ? all : WireMap.From(readable);
        var reply = new IndexedServices
        {
            Index = index,
            Services = hasFilter ? view.FilterServices(request.PeerName, request.NodeMetaFilters, IsWanted) : services,
            // This flag must not depend on the filter, or a client could guess the contents of a hidden service.
            ResultsFilteredByAcls = readable.Count < all.Count,
        };

        // Selections from a peer's list are not kept, because each peer would add to the memory.
        if (!filter.IsExhausted && request.PeerName.Length == 0)
        {
            selections.Add(key, reply);
        }

        return reply;

        bool CanRead(string service) => permissions.CanRead(AclResource.Service, service, request.PeerName);

        bool IsWanted(ServiceNode instance) =>
            CanRead(instance.ServiceName)
            && WithoutHiddenNode(instance, permissions) is var seen
            && InstanceFilter.HasMeta(seen.NodeMeta, request.NodeMetaFilters)
            && filter.Matches(seen);
    }

    /// <summary>The lengths make the result unambiguous, whichever characters the pairs contain.</summary>
    private static string JoinPairs(IReadOnlyDictionary<string, string>? pairs) =>
        string.Concat(pairs?.Select(static it => $"{it.Key.Length}:{it.Key}{it.Value.Length}:{it.Value}") ?? []);

    /// <summary>
    /// Listing services needs no node permission. The filter and <c>node-meta</c> therefore must not see the data of a
    /// node that the caller may not read.
    /// </summary>
    private static ServiceNode WithoutHiddenNode(ServiceNode instance, Authorizer permissions) =>
        permissions.CanRead(instance)
            ? instance
            : instance with
            {
                ID = "",
                Node = "",
                Address = "",
                TaggedAddresses = null,
                NodeMeta = null,
            };

    /// <summary>With a filter, the index also changes when a node changes.</summary>
    private sealed record Key(ulong Index, ulong RulesHash, string Filter, string NodeMeta);

#pragma warning disable RS0030 // All request threads share this cache, and no code enumerates it.
    private sealed class Selections
    {
        // This holds about 60 different selections of 1,000 services. At the limit, all selections are dropped.
        private const int BytesMax = 4 * 1024 * 1024;

        private readonly ConcurrentDictionary<Key, IndexedServices> _replies = [];
        private long _bytes;

        public IndexedServices? Find(Key key) => _replies.GetValueOrDefault(key);

        public void Add(Key key, IndexedServices reply)
        {
            // The names and tags belong to the state, so only the references to them count.
            var listBytes = reply.Services?.Values.Sum(static tags => 40L + (8 * tags?.Count)) ?? 0;
            var bytes = 256 + (2 * (key.Filter.Length + key.NodeMeta.Length)) + listBytes;
            if (Interlocked.Add(ref _bytes, bytes) > BytesMax)
            {
                Volatile.Write(ref _bytes, bytes);
                _replies.Clear();
            }

            _replies[key] = reply;
        }
    }
#pragma warning restore RS0030
}
