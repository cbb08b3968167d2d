using Praetor.Model.Catalog;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>All nodes with their services and checks, by name.</summary>
    public Indexed<IReadOnlyList<NodeDump>> NodeDumps(WatchSet? watch, string peer) =>
        new(CatalogIndex(watch, peer), ToList(Schema.Nodes.Prefix(_view, Keys.Create(peer))).ConvertAll(BuildDump));

    /// <summary>
    /// One node with its services and checks, or none. The index is the catalog's, but only this node wakes a query.
    /// </summary>
    public Indexed<IReadOnlyList<NodeDump>> NodeDump(WatchSet? watch, string name, string peer)
    {
        var key = Keys.Create(peer, name);
        watch?.AddKey(this, Schema.Nodes.Tree, key);
        watch?.AddPrefix(this, Schema.Services.Tree, key);
        watch?.AddPrefix(this, Schema.Checks.Tree, key);
        return new(CatalogIndex(null, peer), Schema.Nodes.Find(_view, key) is { } node ? [BuildDump(node)] : []);
    }

    /// <summary>The instances of all services, by service, node and ID.</summary>
    public Indexed<IReadOnlyList<CheckServiceNode>> AllInstances(WatchSet? watch, string peer) =>
        new(CatalogIndex(watch, peer), ToList(Schema.Instances.Prefix(_view, Keys.Create(peer))));

    /// <summary>
    /// The lists of <see cref="CheckServiceNodes"/> for all of our own services, by name. An unchanged service costs
    /// two lookups.
    /// </summary>
    public Indexed<IReadOnlyList<IReadOnlyList<CheckServiceNode>>> InstancesByService(WatchSet? watch) =>
        new(
            CatalogIndex(watch, ""),
            [.. ListServicePrefixes(_view, "").Select(prefix => InstanceLists.Get(_view, prefix))]
        );

    /// <summary>The local checks whose status is not passing. The catalog accepts any string as a status.</summary>
    public IReadOnlyList<HealthCheck> FailingChecks()
    {
        var failing = new List<HealthCheck>();
        var afterPassing = Keys.Create("", HealthStatus.Passing);
        afterPassing[^1]++;
        var rest = Schema.ChecksByStatus.From(_view, Keys.Create(""));
        while (rest.MoveNext() && rest.Current is { PeerName: "" } check)
        {
            if (check.Status == HealthStatus.Passing)
            {
                rest = Schema.ChecksByStatus.From(_view, afterPassing);
            }
            else
            {
                failing.Add(check);
            }
        }

        return failing;
    }

    private ulong CatalogIndex(WatchSet? watch, string peer)
    {
        string[] tables =
        [
            IndexTable.Scoped(IndexTable.Nodes, peer),
            IndexTable.Scoped(IndexTable.Services, peer),
            IndexTable.Scoped(IndexTable.Checks, peer),
        ];
        foreach (var table in tables)
        {
            WatchIndex(watch, table);
        }

        return IndexTable.Max(_view, tables);
    }

    private NodeDump BuildDump(Node node)
    {
        var key = Keys.Create(node.PeerName, node.Name);
        return new NodeDump
        {
            ID = node.ID,
            Node = node.Name,
            PeerName = node.PeerName,
            Address = node.Address,
            TaggedAddresses = node.TaggedAddresses,
            Meta = node.Meta,
            Services = ToList(Schema.Services.Prefix(_view, key)).ConvertAll(static record => record.Service),
            Checks = ToList(Schema.Checks.Prefix(_view, key)),
        };
    }
}
