using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>
/// The reply of <c>Health.NodeChecks</c>, <c>Health.ServiceChecks</c> and <c>Health.ChecksInState</c>.
/// </summary>
[WireRecord]
public sealed partial record IndexedHealthChecks : QueryMeta
{
    public IReadOnlyList<HealthCheck>? HealthChecks { get; init; }
}
