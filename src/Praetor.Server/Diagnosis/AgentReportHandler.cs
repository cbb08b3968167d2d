using Praetor.Acl.Authorizer;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Diagnosis;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Backups;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Diagnosis;

/// <summary><c>Praetor.AgentReport</c>: this server's part of <c>praetor status</c>. It needs no leader.</summary>
internal sealed class AgentReportHandler(
    StateStore store,
    StateQuota quota,
    RaftNode raft,
    LeaderBackups backups,
    ServerSettings settings,
    ServerSeams seams
)
{
    public void AddTo(MethodTable table) => table.Add(StatusMethods.AgentReport, ServedBy.AnyServer, ReportAsync);

    private async ValueTask<RpcResult<AgentReport>> ReportAsync(
        AgentReportRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Read) is { } denial)
        {
            return denial;
        }

        // This needs a permission, because the report reveals the address of a member that does not respond.
        var requester = caller.Permissions.Allows(AclResource.Agent, AclAccess.Read, request.Node) ? request.Node : "";
        if (!(await seams.MakeReport(requester, cancellationToken)).TryGet(out var report, out var error))
        {
            return error;
        }

        var plan = BackupPlans.Find(settings, store.View(), watch: null);
        var backup = BackupRecords.Last(settings, store.View());
        var identity = new BackupIdentity(store, settings, seams);
        return report with
        {
            LastBackup = backup is null
                ? GoTime.Zero
                : GoTime.From(backup.Time.ToUniversalTime()) with
                {
                    Nanoseconds = 0,
                },
            BackupsPaused = plan is not null && BackupPlans.IsPaused(store.View(), watch: null),
            BackupsUnencrypted = BackupPlans.IsExposed(plan, store.View()) && identity.CanEncrypt(store.View()),
            RecoveryKeyUnusable = identity.HasUnusableKey,
            BackupInterval = GoDuration.From(
                plan?.Interval ?? BackupRecords.FindSnapshotAgentRecord(store.View())?.Interval ?? TimeSpan.Zero
            ),
            BackupFailure = backups.Failure,
            StateBytes = quota.Bytes,
            StateQuotaBytes = quota.BytesMax,
            ContradictedIndex = raft.View.ContradictedIndex.Value,
        };
    }
}
