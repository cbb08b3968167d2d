using Praetor.Model.Catalog;

namespace Praetor.Mesh.Chains;

/// <summary>The filter of a subset, as it applies to the instances that accept mesh traffic.</summary>
public static class SubsetFilter
{
    /// <summary>
    /// A terminating gateway belongs to every subset: it has its own tags and meta, and applies the filter to the
    /// instances behind it.
    /// </summary>
    public static string WithGateways(string filter) =>
        string.IsNullOrWhiteSpace(filter)
            ? filter
            : $"Service.Kind == \"{ServiceKinds.TerminatingGateway}\" or {filter}";
}
