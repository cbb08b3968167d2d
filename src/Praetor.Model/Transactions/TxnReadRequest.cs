using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Transactions;

/// <summary>Runs a read-only transaction (<c>Txn.Read</c>).</summary>
[WireRecord]
public sealed partial record TxnReadRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The operations, in order.</summary>
    public IReadOnlyList<TxnOp>? Ops { get; init; }
}
