using Praetor.Foundation.Wire;

namespace Praetor.Model.Transactions;

/// <summary>The reply of <c>Txn.Apply</c>.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record TxnResponse
{
    /// <summary>The results of the operations, or null if an operation failed.</summary>
    public IReadOnlyList<TxnResult>? Results { get; init; }

    /// <summary>The errors of the failed operations, or null if the transaction succeeded.</summary>
    public IReadOnlyList<TxnError>? Errors { get; init; }
}
