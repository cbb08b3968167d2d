using Praetor.Model.Catalog;
using Praetor.State.Catalog;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateView
{
    private static readonly BranchSums<CheckServiceNode> InstanceSums = new(Schema.Instances.Tree, QuotaBytes.Of);
    private static readonly BranchSums<HealthCheck> CheckSums = new(Schema.ChecksByService.Tree, QuotaBytes.Of);

    /// <summary>How many instances and checks all nodes have. Takes constant time.</summary>
    public int ServiceAndCheckCount => Schema.Services.Count(_view) + Schema.Checks.Count(_view);

    /// <summary>How many checks a service of this datacenter has, without those of its node; for the empty ID, those of the node.</summary>
    public int CheckCount(string node, string service) =>
        Instances.CountOf(Schema.ChecksByService.Prefix(_view, Keys.Of("", node, service)));

    /// <summary>The <see cref="QuotaBytes"/> of the instances and checks of a service of this datacenter.</summary>
    public long BytesOfService(string service) => InstanceSums.Of(_view, Keys.Of("", service));

    /// <summary>The same for the checks of a node itself.</summary>
    public long BytesOfNodeChecks(string node) => CheckSums.Of(_view, Keys.Of("", node, ""));

    /// <summary>Whether a node of this datacenter has more instances and checks than the count. It visits no more than those.</summary>
    public bool HasMoreRecords(string node, int count)
    {
        var left = count - ServiceCountOn(node, "", countMax: count + 1);
        var checks = Schema.Checks.Prefix(_view, Keys.Of("", node));
        while (left >= 0 && checks.MoveNext())
        {
            left--;
        }

        return left < 0;
    }

    /// <summary>Counts the instances of all services on a node, one by one.</summary>
    public int InstanceCount(Node node) =>
        Instances.CountOf(Schema.Services.Prefix(_view, Keys.Of(node.PeerName, node.Name)));

    /// <summary>Counts instances and checks on a node of this datacenter.</summary>
    /// <param name="node">The name of the node.</param>
    /// <param name="isCounted">Gets the name of a record's service; null for a check of the node itself.</param>
    public int CountOnNode(string node, Func<string?, bool> isCounted)
    {
        var count = 0;
        foreach (var record in Schema.Services.Prefix(_view, Keys.Of("", node)))
        {
            count += isCounted(record.Service.Service) ? 1 : 0;
        }

        foreach (var check in Schema.Checks.Prefix(_view, Keys.Of("", node)))
        {
            count += isCounted(check.ServiceID.Length > 0 ? check.ServiceName : null) ? 1 : 0;
        }

        return count;
    }
}
