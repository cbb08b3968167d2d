using System.Collections;
using System.Runtime.CompilerServices;
using Praetor.Model.Summaries;

namespace Praetor.Model.Catalog;

/// <summary>
/// The checks of an instance on a node that has many: those of the node, which its instances share, and then its own.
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
    /// The checks that decide an instance's health: its own, and of its node at least the first of each kind. Reading
    /// all would cost instances times checks.
    /// </summary>
    public static IEnumerable<HealthCheck> Decisive(IEnumerable<HealthCheck>? checks) =>
        checks is JoinedChecks joined
            ? DecisiveOfNodes.GetValue(joined.OfNode, static all => [.. all.DistinctBy(KindOf)]).Concat(joined.Own)
            : checks ?? [];

    public IEnumerator<HealthCheck> GetEnumerator() => ofNode.Concat(own).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    // The catalog takes any text as a status. All unknown ones mean the same.
    private static (string Status, bool IsMaintenance, bool IsOfGossip) KindOf(HealthCheck check) =>
        (
            HealthStatus.IsValid(check.Status) || check.Status == HealthStatus.Maintenance ? check.Status : "",
            HealthStatus.IsMaintenanceCheck(check.CheckID),
            check.CheckID == Damage.SerfHealth
        );
}
