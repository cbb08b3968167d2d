using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.State;
using Praetor.State.Catalog;

namespace Praetor.Server.Catalog;

/// <summary>The <see cref="QuotaBytes"/> that one request adds. What it frees does not count. It does not change once it is made.</summary>
internal sealed class CatalogGrowth
{
    private CatalogGrowth() { }

    public static CatalogGrowth None { get; } = new();

    /// <summary>To instances and their checks, by the name of the service.</summary>
    public Dictionary<string, long> OfServices { get; } = new(NameCase.Comparer);

    /// <summary>To the checks of nodes themselves, by the name of the node.</summary>
    public Dictionary<string, long> OfNodes { get; } = new(NameCase.Comparer);

    public static CatalogGrowth Of(
        StateView view,
        IEnumerable<(string Node, NodeService Service)> services,
        IEnumerable<HealthCheck> checks
    )
    {
        var growth = new CatalogGrowth();
        var written = new Dictionary<string, NodeService>(NameCase.Comparer);
        foreach (var (node, service) in services)
        {
            written[$"{node}\0{service.ID}"] = service;
            growth.Add(service, view.FindService(node, service.ID));
        }

        foreach (var check in checks)
        {
            var owner = written.GetValueOrDefault($"{check.Node}\0{check.ServiceID}");
            owner ??= view.FindService(check.Node, check.ServiceID);
            growth.Add(check, owner, view.FindCheck(check.Node, check.CheckID));
        }

        return growth;
    }

    private void Add(NodeService service, NodeService? stored)
    {
        var replaced = stored is not null && NameCase.Same(stored.Service, service.Service) ? stored.HeapBytes() : 0;
        Add(OfServices, service.Service, service.HeapBytes() - replaced);
    }

    private void Add(HealthCheck check, NodeService? owner, HealthCheck? stored)
    {
        if (check.ServiceID.Length == 0)
        {
            Add(OfNodes, check.Node, QuotaBytes.Of(check) - (stored is { ServiceID: "" } ? QuotaBytes.Of(stored) : 0));
        }
        else if (owner is not null)
        {
            var bytes = QuotaBytes.Of(check with { ServiceName = owner.Service, ServiceTags = owner.Tags });
            if (stored is { ServiceID: not "" } && NameCase.Same(stored.ServiceName, owner.Service))
            {
                bytes -= QuotaBytes.Of(stored);
            }

            Add(OfServices, owner.Service, bytes);
        }
    }

    private static void Add(Dictionary<string, long> sums, string name, long bytes)
    {
        if (bytes > 0)
        {
            sums[name] = sums.GetValueOrDefault(name) + bytes;
        }
    }
}
