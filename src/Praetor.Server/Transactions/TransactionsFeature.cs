namespace Praetor.Server.Transactions;

/// <summary>Adds the transaction methods.</summary>
internal static class TransactionsFeature
{
    public static void AddTo(ServerCore core) =>
        new TxnHandlers(
            core.Proposals,
            core.Queries,
            core.Store,
            core.RecordLocks,
            core.LockDelays,
            core.Settings,
            core.Time
        ).AddTo(core.Methods);
}
