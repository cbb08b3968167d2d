using Praetor.Model.Transactions;
using Praetor.State.Transactions;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Runs operations in order, so that each sees the earlier writes. If the response has errors, the caller must
    /// discard the whole transaction.
    /// </summary>
    public TxnResponse Txn(IReadOnlyList<TxnOp> operations) => new TxnRun(View, this).Run(operations);

    /// <summary>
    /// Runs operations by the rules of cluster version 2, whatever the stored version is. Call it only in a
    /// <see cref="StateStore.BeginTrial">trial</see>, because older servers would reach another state.
    /// </summary>
    public TxnResponse StrictTxn(IReadOnlyList<TxnOp> operations) =>
        new TxnRun(View, this) { IsAlwaysStrict = true }.Run(operations);
}
