using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Transactions;

/// <summary>The reply of <c>Txn.Read</c>.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record TxnReadResponse : QueryMeta
{
    /// <inheritdoc cref="TxnResponse.Results"/>
    public IReadOnlyList<TxnResult>? Results { get; init; }

    /// <inheritdoc cref="TxnResponse.Errors"/>
    public IReadOnlyList<TxnError>? Errors { get; init; }
}
