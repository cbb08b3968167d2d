using Praetor.Model.Operations;
using Praetor.State.Catalog;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    private static readonly BranchTotals<ServiceRecord, InstanceCounts> CountsOfInstances = new(
        static record => InstanceCounts.Count(record.Service),
        InstanceCounts.Add
    );

    /// <summary>The number of KV entries.</summary>
    public int KeyCount => Schema.Kv.Count(_view);

    public int PeeringCount => Schema.Peerings.Count(_view);

    /// <summary>The index of <see cref="Usage"/>, without counting.</summary>
    public ulong UsageIndex =>
        IndexTable.Max(
            _view,
            IndexTable.Scoped(IndexTable.Nodes, peer: ""),
            IndexTable.Scoped(IndexTable.Services, peer: "")
        );

    /// <summary>How many instances of proxies and gateways there are.</summary>
    public int CountProxies() => CountsOfInstances.Get(_view, Schema.Services, Keys.Create("")).NotTypical;

    /// <summary>How many config entries there are, by kind; kinds without any are missing.</summary>
    public IReadOnlyDictionary<string, int> ConfigEntryCounts()
    {
        var counts = new SortedList<string, int>(StringComparer.Ordinal);
        var rest = Schema.ConfigEntries.Prefix(_view, []);
        while (rest.MoveNext())
        {
            var prefix = Keys.Create(rest.Current.Kind);
            counts[rest.Current.Kind] = Schema.ConfigEntries.Count(_view, prefix);
            rest = Schema.ConfigEntries.After(_view, prefix);
        }

        return counts;
    }

    /// <summary>How many nodes, services and instances there are, without those imported from peers.</summary>
    public Indexed<ServiceUsage> Usage(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.Scoped(IndexTable.Nodes, peer: ""));
        WatchIndex(watch, IndexTable.Scoped(IndexTable.Services, peer: ""));
        var counts = CountsOfInstances.Get(_view, Schema.Services, Keys.Create(""));
        var usage = new ServiceUsage
        {
            Services = Services(null, peer: "").Value.Count,
            ServiceInstances = counts.All,
            ConnectServiceInstances = counts.ListMeshKinds(),
            BillableServiceInstances = counts.Billable,
            Nodes = Schema.Nodes.Count(_view, Keys.Create("")),
        };
        return new(UsageIndex, usage);
    }
}
