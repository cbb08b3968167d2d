using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>
    /// The number of checks of a local service, without node checks. An empty service ID counts the node checks
    /// instead.
    /// </summary>
    public int CheckCount(string node, string service) =>
        Instances.Count(Schema.ChecksByService.Prefix(_view, Keys.Create("", node, service)));
}
