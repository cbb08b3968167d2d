using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>
    /// How many checks a service of this datacenter has, without those of its node; for the empty ID, those of the
    /// node.
    /// </summary>
    public int CheckCount(string node, string service) =>
        Instances.CountOf(Schema.ChecksByService.Prefix(_view, Keys.Of("", node, service)));
}
