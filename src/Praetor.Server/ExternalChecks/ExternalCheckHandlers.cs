using Praetor.Acl.Authorizer;
using Praetor.Model.Catalog;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Settings;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.ExternalChecks;

/// <summary>The methods that read and replace the networks which the servers may probe.</summary>
internal sealed class ExternalCheckHandlers(
    StateStore store,
    Proposals proposals,
    BlockingQuery queries,
    ServerDirectory servers
)
{
    public void AddTo(MethodTable table)
    {
        table.Add(SettingsMethods.GetExternalChecks, ServedBy.Leader, GetAsync);
        table.Add(SettingsMethods.SetExternalChecks, ServedBy.Leader, SetAsync);
    }

    private ValueTask<RpcResult<ExternalChecksReply>> GetAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<ExternalChecksReply>(
            request with
            {
                MinQueryIndex = 0,
            },
            caller,
            _ => caller.Permissions.Require(AclResource.Operator, AclAccess.Read),
            (view, _, _) => new ExternalChecksReply { Report = CreateReport(view, caller.Permissions) },
            cancellationToken
        );

    /// <summary>Includes the definitions on ordinary nodes, which would run if their node became external.</summary>
    private static ExternalCheckReport CreateReport(StateView view, Authorizer permissions)
    {
        var byReadable = view.ChecksInState(null, HealthStatus.Any, peer: "")
            .Value.Where(ExternalCatalog.HasTarget)
            .ToLookup(it => permissions.CanRead(it));
        return new()
        {
            Networks = ExternalCatalog.GetNetworks(view, watch: null),
            Checks = [.. byReadable[true].Select(it => ToDefinedCheck(view, it))],
            Filtered = byReadable.Contains(false),
        };
    }

    private static DefinedCheck ToDefinedCheck(StateView view, HealthCheck check) =>
        new()
        {
            Node = check.Node,
            CheckID = check.CheckID,
            Target = check.Definition switch
            {
                { Http: "" } it => $"TCP {it.Tcp}",
                { Method: "" } it => $"GET {it.Http}",
                var it => $"{it.Method} {it.Http}",
            },
            External = ExternalNodes.IsExternal(view.FindNodeByName(check.Node, peer: "")),
        };

    private async ValueTask<RpcResult<EmptyReply>> SetAsync(
        ExternalChecksRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        if (request.Setting.Fault() is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        var networks = request.Setting.Networks ?? [];
        var command = new SystemMetadataRequest
        {
            Op = networks.Count > 0 ? "upsert" : "delete",
            Entry = new() { Key = ExternalCheckSetting.MetadataKey, Value = string.Join(',', networks) },
        };

        // A member that claims to be an old server must not keep the operator from stopping the probes.
        return (ExternalCatalog.IsOn(store.View()) ? null : servers.ValidateSettingsWrite())
            ?? await proposals.ProposeAsync(MessageType.SystemMetadata, command, caller.Author, cancellationToken);
    }
}
