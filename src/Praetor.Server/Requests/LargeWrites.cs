using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Transactions;
using Praetor.State;

namespace Praetor.Server.Requests;

/// <summary>The writes that can cost far more to apply than their length suggests, again and again. <see cref="WritePace"/> admits few at once.</summary>
internal static class LargeWrites
{
    // A change of a check joins up to all instances and checks of its node again. So many take about a millisecond.
    private const int SmallNodeRecordsMax = 512;

    // So does writing so many checks.
    private const int FewChecksMax = 32;

    public static bool Includes(object? request, StateStore store) =>
        request switch
        {
            // A transaction that is rolled back leaves its records for the next one.
            TxnRequest { Ops: { } operations } => operations.Any(static it =>
                it.KV?.Verb is null or KvOp.DeleteTree or KvOp.GetTree
            ),
            RegisterRequest { Checks.Count: > FewChecksMax }
            or RegisterRequest { Service.Kind: ServiceKinds.TerminatingGateway } => true,
            RegisterRequest it and ({ Check: not null } or { Checks.Count: > 0 }) => store
                .View()
                .HasMoreRecords(it.Node, SmallNodeRecordsMax),
            DeregisterRequest it => store.View().HasMoreRecords(it.Node, SmallNodeRecordsMax),
            PreparedQueryRequest { Query.Template.Type: not "" } => true,
            _ => false,
        };
}
