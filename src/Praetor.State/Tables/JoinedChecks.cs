using System.Collections;
using Praetor.Model.Catalog;

namespace Praetor.State.Tables;

/// <summary>The checks of an instance on a node that has many: those of the node, which its instances share, and then its own.</summary>
public sealed class JoinedChecks(HealthCheck[] ofNode, HealthCheck[] own) : IReadOnlyList<HealthCheck>
{
    /// <summary>The same list for all instances of the node, until one of its checks changes.</summary>
    public IReadOnlyList<HealthCheck> OfNode => ofNode;

    public IReadOnlyList<HealthCheck> Own => own;

    public int Count => ofNode.Length + own.Length;

    public HealthCheck this[int index] => index < ofNode.Length ? ofNode[index] : own[index - ofNode.Length];

    public IEnumerator<HealthCheck> GetEnumerator() => ofNode.Concat(own).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
