using Praetor.Model.Catalog;
using Praetor.Model.Operations;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    private const string ConnectNative = "connect-native";
    private const string ConsulService = "consul";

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

    /// <summary>How many instances of proxies and gateways there are. It reads one record for each name.</summary>
    public int CountProxies() =>
        ToList(Schema.KindNames.Prefix(_view, Keys.Create("")))
            .Where(static it => it.Kind != ServiceKinds.Typical)
            .Sum(static it => it.Count);

    /// <summary>How many config entries there are, by kind; kinds without any are missing.</summary>
    public IReadOnlyDictionary<string, int> ConfigEntryCounts()
    {
        var counts = new SortedList<string, int>(StringComparer.Ordinal);
        foreach (var entry in Schema.ConfigEntries.Prefix(_view, []))
        {
            counts[entry.Kind] = counts.GetValueOrDefault(entry.Kind) + 1;
        }

        return counts;
    }

    /// <summary>How many nodes, services and instances there are, without those imported from peers.</summary>
    public Indexed<ServiceUsage> Usage(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.Scoped(IndexTable.Nodes, peer: ""));
        WatchIndex(watch, IndexTable.Scoped(IndexTable.Services, peer: ""));
        var connect = new SortedList<string, int>(StringComparer.Ordinal)
        {
            [ServiceKinds.ApiGateway] = 0,
            [ConnectNative] = 0,
            [ServiceKinds.ConnectProxy] = 0,
            [ServiceKinds.IngressGateway] = 0,
            [ServiceKinds.MeshGateway] = 0,
            [ServiceKinds.TerminatingGateway] = 0,
        };
        var names = new HashSet<string>(StringComparer.Ordinal);
        var (instances, billable) = (0, 0);
        foreach (var record in Schema.Instances.Prefix(_view, Keys.Create("")))
        {
            if (record.Service is not { } service)
            {
                continue;
            }

            instances++;
            names.Add(service.Service);
            billable += service.Kind == ServiceKinds.Typical && service.Service != ConsulService ? 1 : 0;
            if (service.Connect.Native)
            {
                connect[ConnectNative]++;
            }

            if (connect.TryGetValue(service.Kind, out var count))
            {
                connect[service.Kind] = count + 1;
            }
        }

        var usage = new ServiceUsage
        {
            Services = names.Count,
            ServiceInstances = instances,
            ConnectServiceInstances = connect,
            BillableServiceInstances = billable,
            Nodes = Nodes(null, peer: "").Value.Count,
        };
        return new(UsageIndex, usage);
    }
}
