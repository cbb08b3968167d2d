using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>How many checks a service of this datacenter has, without those of its node; for the empty ID, those of the node.</summary>
    public int CheckCount(string node, string service) =>
        Instances.CountOf(Schema.ChecksByService.Prefix(_view, Keys.Of("", node, service)));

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
}
