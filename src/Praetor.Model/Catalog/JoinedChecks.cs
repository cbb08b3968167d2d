using System.Collections;
using System.Runtime.CompilerServices;
using Praetor.Model.Summaries;

namespace Praetor.Model.Catalog;

/// <summary>
/// The checks of an instance on a node with many checks. The node's checks come first, and all its instances share
/// them. The instance's own checks follow.
/// </summary>
public sealed class JoinedChecks(HealthCheck[] ofNode, HealthCheck[] own) : IReadOnlyList<HealthCheck>
{
    private static readonly ConditionalWeakTable<IReadOnlyList<HealthCheck>, HealthCheck[]> DecisiveOfNodes = [];

    /// <summary>The same list for all instances of the node, until one of its checks changes.</summary>
    public IReadOnlyList<HealthCheck> OfNode => ofNode;

    public IReadOnlyList<HealthCheck> Own => own;

    public int Count => ofNode.Length + own.Length;

    public HealthCheck this[int index] => index < ofNode.Length ? ofNode[index] : own[index - ofNode.Length];

    /// <summary>
    /// Returns the checks that determine an instance's health: its own checks, and at least the first node check of
    /// each kind. Reading all node checks would take time proportional to instances times checks.
    /// </summary>
    public static IEnumerable<HealthCheck> Decisive(IEnumerable<HealthCheck>? checks) =>
        checks is JoinedChecks joined
            ? DecisiveOfNodes.GetValue(joined.OfNode, static all => [.. all.DistinctBy(Classify)]).Concat(joined.Own)
            : checks ?? [];

    public IEnumerator<HealthCheck> GetEnumerator() => ofNode.Concat(own).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    // The catalog accepts any string as a status. All unknown statuses are equivalent.
    private static (string Status, bool IsMaintenance, bool IsOfGossip) Classify(HealthCheck check) =>
        (
            HealthStatus.IsValid(check.Status) || check.Status == HealthStatus.Maintenance ? check.Status : "",
            HealthStatus.IsMaintenanceCheck(check.CheckID),
            check.CheckID == Damage.SerfHealth
        );
}
