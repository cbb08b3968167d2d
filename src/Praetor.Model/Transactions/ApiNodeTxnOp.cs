using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Transactions;

/// <summary>An operation on a node, as clients send it.</summary>
[JsonRecord(GoType = "api.NodeTxnOp")]
public sealed partial record ApiNodeTxnOp
{
    /// <summary>
    /// The operation, which is <c>get</c>, <c>set</c>, <c>cas</c>, <c>delete</c> or <c>delete-cas</c>. The
    /// check-and-set (CAS) operations compare the object's <c>ModifyIndex</c>.
    /// </summary>
    public string Verb { get; init; } = "";

    /// <summary>The node to read or change.</summary>
    public Node Node { get; init; } = Node.Empty;
}
