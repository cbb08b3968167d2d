using System.Diagnostics.Metrics;
using Praetor.State;

namespace Praetor.Server.Queries;

/// <summary>Reports how much the replicated state holds. Every server reports its own state.</summary>
internal sealed class StateMetrics
{
    private readonly StateStore _store;
    private readonly KeyValuePair<string, object?> _datacenter;

    // Counting 100,000 instances takes 100 ms. Gauges are read in creation order, so the first gauge counts and the
    // others reuse its result.
    private volatile Counts? _counts;

    public StateMetrics(Meter meter, StateStore store, string datacenter)
    {
        _store = store;
        _datacenter = KeyValuePair.Create<string, object?>("datacenter", datacenter);
        Add("state.nodes", "Nodes", _ => Count().Usage.Nodes);
        Add("state.services", "Number of distinct service names", static counts => counts.Usage.Services);
        Add("state.service_instances", "Number of service instances", static counts => counts.Usage.ServiceInstances);
        Add(
            "state.billable_service_instances",
            "Number of service instances, excluding the consul service, mesh proxies and gateways",
            static counts => counts.Usage.BillableServiceInstances
        );
        Add("state.kv_entries", "Keys", static counts => counts.Keys);
        Add("state.peerings", "Peerings", static counts => counts.Peerings);
        AddByKind(
            "state.connect_instances",
            "Instances that are part of the mesh, by kind",
            static counts => counts.Usage.ConnectServiceInstances
        );
        AddByKind("state.config_entries", "Config entries, by kind", static counts => counts.ConfigEntries);

        void Add(string name, string description, Func<Counts, int> count) =>
            meter.CreateObservableGauge(
                name,
                () => new Measurement<long>(count(_counts ?? Count()), _datacenter),
                unit: null,
                description
            );

        void AddByKind(string name, string description, Func<Counts, IReadOnlyDictionary<string, int>?> counts) =>
            meter.CreateObservableGauge(
                name,
                () =>
                    (counts(_counts ?? Count()) ?? new SortedList<string, int>()).Select(kind => new Measurement<long>(
                        kind.Value,
                        _datacenter,
                        KeyValuePair.Create<string, object?>("kind", kind.Key)
                    )),
                unit: null,
                description
            );
    }

    private Counts Count()
    {
        var view = _store.View();
        var version = (view.Version.Epoch, view.UsageIndex);
        var usage = _counts is { } known && known.UsageVersion == version ? known.Usage : view.Usage(null).Value;
        return _counts = new Counts(version, usage, view.KeyCount, view.PeeringCount, view.ConfigEntryCounts());
    }

    private sealed record Counts(
        (long Epoch, ulong Index) UsageVersion,
        Model.Operations.ServiceUsage Usage,
        int Keys,
        int Peerings,
        IReadOnlyDictionary<string, int> ConfigEntries
    );
}
