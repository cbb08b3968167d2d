using Praetor.Acl.Authorizer;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Settings;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;

namespace Praetor.Server.Backups;

/// <summary>The methods that read and replace the backup plan that the cluster stores.</summary>
internal sealed class BackupPlanHandlers(
    Proposals proposals,
    BlockingQuery queries,
    ServerDirectory servers,
    ServerSettings settings
)
{
    public void AddTo(MethodTable table)
    {
        table.Add(SettingsMethods.GetBackupPlan, ServedBy.Leader, GetAsync);
        table.Add(SettingsMethods.SetBackupPlan, ServedBy.Leader, SetAsync);
    }

    private ValueTask<RpcResult<BackupSettingsReply>> GetAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<BackupSettingsReply>(
            request with
            {
                MinQueryIndex = 0,
            },
            caller,
            _ => caller.Permissions.Require(AclResource.Operator, AclAccess.Read),
            (state, _, _) =>
            {
                var (index, plan) = BackupPlans.StoredIn(state, watch: null);
                return new BackupSettingsReply
                {
                    Index = index,
                    Settings = new() { Plan = plan, LocalLocation = settings.Backups?.Place.ToString() ?? "" },
                };
            },
            cancellationToken
        );

    /// <summary>
    /// The caller chooses who receives every ACL token, so the caller needs <c>acl:write</c>, as for saving a snapshot.
    /// </summary>
    private async ValueTask<RpcResult<EmptyReply>> SetAsync(
        BackupPlanRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Acl, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        if (request.Plan.Fault() is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        var command = BackupPlans.CommandOf(request.Plan);
        return servers.RejectionOfSettings()
            ?? await proposals.ProposeAsync(MessageType.SystemMetadata, command, caller.Author, cancellationToken);
    }
}
