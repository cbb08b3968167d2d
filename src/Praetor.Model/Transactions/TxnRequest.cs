using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Transactions;

/// <summary>Applies several operations atomically (<c>Txn.Apply</c>, log entry 8).</summary>
[WireRecord]
public sealed partial record TxnRequest : WriteRequest, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The operations, in order.</summary>
    public IReadOnlyList<TxnOp>? Ops { get; init; }
}
