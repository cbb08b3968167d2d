using Praetor.Foundation.Wire;

namespace Praetor.Model.Transactions;

/// <summary>
/// One operation as clients send it: it has exactly one of the members; an operation without any is skipped.
/// </summary>
[JsonRecord(GoType = "api.TxnOp")]
public sealed partial record ApiTxnOp
{
    /// <summary>
    /// An operation on the KV store. Set exactly one of <c>KV</c>, <c>Node</c>, <c>Service</c> and <c>Check</c>.
    /// </summary>
    public ApiKvTxnOp? KV { get; init; }

    /// <summary>An operation on a node in the catalog.</summary>
    public ApiNodeTxnOp? Node { get; init; }

    /// <summary>An operation on a service instance in the catalog.</summary>
    public ApiServiceTxnOp? Service { get; init; }

    /// <summary>An operation on a health check in the catalog.</summary>
    public ApiCheckTxnOp? Check { get; init; }
}
