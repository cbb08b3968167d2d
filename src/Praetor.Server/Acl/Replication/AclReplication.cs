using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server.Leadership;
using Praetor.Server.Requests;
using Praetor.ServerCalls;

namespace Praetor.Server.Acl.Replication;

/// <summary>
/// Replicates policies and roles from the primary datacenter, and global tokens if <c>acl.enable_token_replication</c>
/// is set. Replication runs only on a leader that has a replication token. This class also handles
/// <c>ACL.ReplicationStatus</c>.
/// </summary>
internal sealed partial class AclReplication
{
    private readonly ServerSettings _settings;
    private readonly ReplicationLoop _policies;
    private readonly ReplicationLoop _roles;
    private readonly ReplicationLoop _tokens;

    public AclReplication(
        ReplicationRounds rounds,
        ServerSettings settings,
        ServerMetrics metrics,
        Jitter jitter,
        TimeProvider time,
        ILogger<AclReplication> logger
    )
    {
        _settings = settings;
        _policies = NewLoop("policies", rounds.PoliciesAsync, metrics.PolicyReplication);
        _roles = NewLoop("roles", rounds.RolesAsync, metrics.RoleReplication);
        _tokens = NewLoop("tokens", rounds.TokensAsync, metrics.TokenReplication);

        ReplicationLoop NewLoop(string table, FollowedQuery round, ReplicationMetrics gauges) =>
            new(round, error => LogFailed(logger, table, error), gauges, jitter, time)
            {
                IsEnabled = () => rounds.HasToken,
            };
    }

    private bool IsEnabled => _settings.Acl.Enabled && !_settings.IsPrimary;

    /// <summary>Only the leader knows the status, so stale requests are forwarded too.</summary>
    public void AddTo(MethodTable table) =>
        table.Add(
            AclMethods.ReplicationStatus,
            ServedBy.Leader,
            (_, _, _) => ValueTask.FromResult(RpcResult.Success(IsEnabled ? Status() : AclReplicationStatus.Empty)),
            resolvesToken: false,
            redirect: static request => request with { AllowStale = false }
        );

    public void AddTo(LeaderTasks tasks)
    {
        if (!IsEnabled)
        {
            return;
        }

        tasks.Add("acl-policies", _policies.RunAsync);
        tasks.Add("acl-roles", _roles.RunAsync);
        if (_settings.Acl.EnableTokenReplication)
        {
            tasks.Add("acl-tokens", _tokens.RunAsync);
        }
    }

    private AclReplicationStatus Status()
    {
        (string Name, ReplicationStatus Status)[] tables =
        [
            ("policies", _policies.Status),
            ("roles", _roles.Status),
            ("tokens", _tokens.Status),
        ];
        var (name, failed) = tables.OrderBy(table => table.Status.LastError).Last();
        return new AclReplicationStatus
        {
            Enabled = true,
            Running = true,
            SourceDatacenter = _settings.PrimaryDatacenter,
            ReplicationType = _settings.Acl.EnableTokenReplication ? "tokens" : "policies",
            ReplicatedIndex = _policies.Status.Index,
            ReplicatedRoleIndex = _roles.Status.Index,
            ReplicatedTokenIndex = _tokens.Status.Index,
            LastSuccess = tables.Max(table => table.Status.LastSuccess),
            LastError = failed.LastError,
            LastErrorMessage = failed.Error.Length > 0 ? $"failed to replicate ACL {name}: {failed.Error}" : "",
        };
    }

    [LoggerMessage(LogLevel.Warning, "ACL replication error (will retry if still leader): table={Table} error={Error}")]
    private static partial void LogFailed(ILogger logger, string table, string error);
}
