using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.State.Store;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    // The tags of one service, for each spelling of its name.
    private static readonly BranchValues<CheckServiceNode, WireMap<IReadOnlyList<string>?>> TagsOfService = new(
        Schema.Instances,
        static instances => CollectTags(instances.Select(static it => it.Service).OfType<NodeService>())
    );

    // Unlike the table of instances, the table of services does not change when a check changes.
    private static readonly BranchValues<ServiceRecord, WireMap<IReadOnlyList<string>?>> TagsByService = new(
        Schema.Services,
        WireMap<IReadOnlyList<string>?>.Empty,
        static (view, records) => JoinTags(view, records.MoveNext() ? records.Current.Service.PeerName : "")
    );

    /// <summary>
    /// The names of all services, each with the tags that any of its instances has. All readers get the same object
    /// until a service changes.
    /// </summary>
    /// <param name="watch">Collects the keys that the result depends on.</param>
    /// <param name="peer">The peer they were imported from; empty for our own.</param>
    /// <param name="withNodes">Whether the index and the watch also cover the nodes, which a filter can test.</param>
    public Indexed<WireMap<IReadOnlyList<string>?>> Services(WatchSet? watch, string peer, bool withNodes = false)
    {
        WatchIndex(watch, IndexTable.Scoped(IndexTable.Services, peer));
        var index = IndexTable.Max(_view, IndexTable.Scoped(IndexTable.Services, peer));
        if (withNodes)
        {
            WatchIndex(watch, IndexTable.Scoped(IndexTable.Nodes, peer));
            index = Math.Max(index, IndexTable.Max(_view, IndexTable.Scoped(IndexTable.Nodes, peer)));
        }

        return new(index, TagsByService.Get(_view, Keys.Create(peer)));
    }

    /// <summary>Like <see cref="Services"/>, but only the wanted instances count.</summary>
    /// <param name="peer">The peer they were imported from; empty for our own.</param>
    /// <param name="nodeMeta">Pairs that the metadata of an instance's node must contain; null for no condition.</param>
    /// <param name="isWanted">Is called for each instance on such a node.</param>
    public WireMap<IReadOnlyList<string>?> FilterServices(
        string peer,
        IReadOnlyDictionary<string, string>? nodeMeta,
        Func<ServiceNode, bool> isWanted
    ) =>
        CollectTags(
            from node in Nodes(null, peer, nodeMeta).Value
            from record in ToList(Schema.Services.Prefix(_view, Keys.Create(peer, node.Name)))
            where isWanted(ToServiceNode(new() { Node = node, Service = record.Service }))
            select record.Service
        );

    /// <summary>Returns the key prefix of each service's instances, by name. It reads one instance of each service.</summary>
    private static IEnumerable<byte[]> ListServicePrefixes(StoreView view, string peer)
    {
        var ofPeer = Keys.Create(peer);
        var rest = Schema.Instances.From(view, ofPeer);
        while (rest.MoveNext() && rest.Key.StartsWith(ofPeer))
        {
            var prefix = Keys.Create(peer, rest.Current.Service!.Service); // An instance has a service.
            yield return prefix;
            rest = Schema.Instances.After(view, prefix);
        }
    }

    private static WireMap<IReadOnlyList<string>?> JoinTags(StoreView view, string peer)
    {
        var names = new List<string>();
        var tags = new List<IReadOnlyList<string>?>();
        foreach (var prefix in ListServicePrefixes(view, peer))
        {
            var spellings = TagsOfService.Get(view, prefix);
            names.AddRange(spellings.Keys);
            tags.AddRange(spellings.Values);
        }

        return WireMap.FromArrays<IReadOnlyList<string>?>([.. names], [.. tags]);
    }

    private static WireMap<IReadOnlyList<string>?> CollectTags(IEnumerable<NodeService> instances)
    {
        var tags = new Dictionary<string, SortedSet<string>>(StringComparer.Ordinal);
        foreach (var instance in instances)
        {
            if (!tags.TryGetValue(instance.Service, out var union))
            {
                tags[instance.Service] = union = new(StringComparer.Ordinal);
            }

            foreach (var tag in instance.Tags ?? [])
            {
                union.Add(tag);
            }
        }

        return WireMap.FromArrays<IReadOnlyList<string>?>([.. tags.Keys], [.. tags.Values.Select(Enumerable.ToArray)]);
    }
}
