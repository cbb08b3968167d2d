using Praetor.Foundation.Filters;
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

    /// <summary>Returns the reason why a query for instances would reject the filter, or null.</summary>
    public static string? Validate(string filter) =>
        RecordFilter.TryRead<CheckServiceNode>(filter, CancellationToken.None, out _, out var error)
            ? null
            : $"{error.Reason}. Use the fields of /v1/health/service, such as Service.Meta.version";
}
