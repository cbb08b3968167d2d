using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.State;

namespace Praetor.Server.Catalog;

/// <summary>What one request writes on one node, in the quantities that <see cref="CatalogLimits"/> bounds. It does not change once it is made.</summary>
internal sealed class NodeWrite
{
    private NodeWrite(string node) => Node = node;

    public string Node { get; }

    /// <summary>By the ID of the instance; the checks of the node itself have the empty ID.</summary>
    public OrderedDictionary<string, Owner> Owners { get; } = new(NameCase.Comparer);

    /// <summary>How many instances and checks the node gains.</summary>
    public int Added { get; private set; }

    /// <summary>Groups the records of a request by node, and finds out which of them the view lacks.</summary>
    public static IReadOnlyList<NodeWrite> Of(
        StateView view,
        IEnumerable<(string Node, NodeService Service)> services,
        IEnumerable<HealthCheck> checks
    )
    {
        var writes = new OrderedDictionary<string, NodeWrite>(NameCase.Comparer);
        foreach (var (node, service) in services)
        {
            On(node).Add(view, service);
        }

        foreach (var check in checks)
        {
            On(check.Node).Add(view, check);
        }

        return writes.Values;

        NodeWrite On(string node) => writes.TryGetValue(node, out var write) ? write : writes[node] = new(node);
    }

    private void Add(StateView view, NodeService service)
    {
        var owner = Owners.GetValueOrDefault(service.ID);
        var added = view.FindService(Node, service.ID) is null ? 1 : 0;
        Added += added;
        Owners[service.ID] = owner with
        {
            Service = service.Service,
            BytesPerCheck = Math.Max(owner.BytesPerCheck, CheckCopies.BytesPerCheck(Node, service)),
            AddedInstances = owner.AddedInstances + added,
        };
    }

    private void Add(StateView view, HealthCheck check)
    {
        var owner = Owners.GetValueOrDefault(check.ServiceID);
        var added = NameCase.Same(view.FindCheck(Node, check.CheckID)?.ServiceID, check.ServiceID) ? 0 : 1;
        Added += added;
        Owners[check.ServiceID] = owner with { Checks = owner.Checks + 1, AddedChecks = owner.AddedChecks + added };
    }

    /// <summary>What the request writes of one instance, or of the node itself.</summary>
    /// <param name="Service">The name of the service; null if the request does not write the instance.</param>
    /// <param name="BytesPerCheck">What a check repeats of the written instance; 0 if there is none.</param>
    /// <param name="AddedInstances">More than 0 if the instance is new.</param>
    /// <param name="Checks">How many checks are written.</param>
    /// <param name="AddedChecks">How many of those the owner did not have.</param>
    public readonly record struct Owner(
        string? Service,
        long BytesPerCheck,
        int AddedInstances,
        int Checks,
        int AddedChecks
    );
}
