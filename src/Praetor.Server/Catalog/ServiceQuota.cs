using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.State;

namespace Praetor.Server.Catalog;

/// <summary>
/// Limits what the instances and checks of one service take in all. Without it a service's token fills the memory of every server with a few
/// kilobytes, since an agent merges long central settings into each proxy that it registers. From any thread.
/// </summary>
/// <remarks>Measuring a service visits all its records. So growth is added to the last measurement, which is repeated only when that sum is too large.</remarks>
/// <param name="store">The leader's state.</param>
/// <param name="memoryBytes">Of the machine or container.</param>
internal sealed class ServiceQuota(StateStore store, long memoryBytes)
{
    // So that the records of a service and its sidecars fit the share of one agent in the memory of replies.
    private const int MemoryDivisor = 32;

    // What a decoded map or element of a list takes beside its content.
    private const int ElementBytes = 32;

    // Twice what an agent sends by default. It does not count, and neither does the status: a change of health is never refused.
    private const int OutputLengthFree = 8 * 1024;

    // Beyond so many services all estimates are dropped, and measured again when they are needed.
    private const int EstimatesMax = 16 * 1024;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, long> _estimates = new(NameCase.Comparer);
    private readonly Dictionary<string, long> _unapplied = new(NameCase.Comparer);

    private long BytesMax => memoryBytes / MemoryDivisor;

    /// <summary>The bytes that a request adds, by the name of the service.</summary>
    public IReadOnlyDictionary<string, long> GrowthOf(
        IEnumerable<(string Node, NodeService Service)> services,
        IEnumerable<HealthCheck> checks
    )
    {
        var view = store.View();
        var growth = new Dictionary<string, long>(NameCase.Comparer);
        var written = new Dictionary<string, NodeService>(NameCase.Comparer);
        foreach (var (node, service) in services)
        {
            written[$"{node}\0{service.ID}"] = service;
            var stored = view.FindService(node, service.ID);
            Add(
                service,
                BytesOf(service)
                    - (stored is not null && NameCase.Same(stored.Service, service.Service) ? BytesOf(stored) : 0)
            );
        }

        foreach (var check in checks)
        {
            if (
                (
                    written.GetValueOrDefault($"{check.Node}\0{check.ServiceID}")
                    ?? view.FindService(check.Node, check.ServiceID)
                ) is
                { } service
            )
            {
                var stored = view.FindCheck(check.Node, check.CheckID);
                Add(
                    service,
                    BytesOfCheck(check with { ServiceName = service.Service, ServiceTags = service.Tags })
                        - (
                            stored is not null && NameCase.Same(stored.ServiceName, service.Service)
                                ? BytesOfCheck(stored)
                                : 0
                        )
                );
            }
        }

        return growth;

        void Add(NodeService service, long bytes)
        {
            if (bytes > 0)
            {
                growth[service.Service] = growth.GetValueOrDefault(service.Service) + bytes;
            }
        }
    }

    /// <summary>Why the services have no room for the growth; null if they have. Either way it counts as unapplied until <see cref="Release"/>.</summary>
    public string? Reserve(IReadOnlyDictionary<string, long> growth)
    {
        string? fault = null;
        foreach (var (service, bytes) in growth)
        {
            if (!TryReserve(service, bytes))
            {
                fault =
                    $"The instances and checks of service {GoQuote.Quote(service)} would take more than {BytesMax} bytes, which needs servers with more memory";
            }
        }

        return fault;
    }

    public void Release(IReadOnlyDictionary<string, long> growth)
    {
        foreach (var (service, bytes) in growth)
        {
            lock (_gate)
            {
                if ((_unapplied[service] -= bytes) == 0)
                {
                    _unapplied.Remove(service);
                }
            }
        }
    }

    private bool TryReserve(string service, long bytes)
    {
        long unapplied;
        lock (_gate)
        {
            _unapplied[service] = unapplied = _unapplied.GetValueOrDefault(service) + bytes;
            if (_estimates.ContainsKey(service) && (_estimates[service] += bytes) <= BytesMax)
            {
                return true;
            }
        }

        // The view is taken last: a write that was no longer among the unapplied ones is in it.
        var stored = store.View().CheckServiceNodes(null, service).Value.Sum(BytesOfInstance);
        lock (_gate)
        {
            if (_estimates.Count >= EstimatesMax)
            {
                _estimates.Clear();
            }

            _estimates[service] = stored + Math.Max(unapplied, _unapplied[service]);
        }

        return stored + unapplied <= BytesMax;
    }

    private static long BytesOfInstance(CheckServiceNode instance) =>
        BytesOf(instance.Service ?? NodeService.Empty)
        + ((instance.Checks as JoinedChecks)?.Own ?? instance.Checks ?? [])
            .Where(static it => it.ServiceID.Length > 0)
            .Sum(BytesOfCheck);

    private static long BytesOfCheck(HealthCheck check) =>
        BytesOf(check with { Status = "", Output = check.Output.Length > OutputLengthFree ? check.Output : "" });

    private static long BytesOf<T>(T record)
        where T : IWireRecord<T>
    {
        var encoded = WireRecords.Encode(record);

        // A record that nests too deeply cannot be counted. Its proposal is refused.
        var elements = StoredValues.FaultOf(encoded) is null ? StoredValues.RecordsIn(encoded) : 0L;
        return encoded.Length + (ElementBytes * elements);
    }
}
