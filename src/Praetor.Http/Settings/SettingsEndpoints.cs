using Praetor.Foundation.Wire;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Recovery;
using Praetor.Model.Rpc;
using Praetor.Model.Settings;

namespace Praetor.Http.Settings;

/// <summary>The cluster settings for backups and for external checks.</summary>
internal sealed class SettingsEndpoints(ApiAgent agent)
{
    private const string KeyParameters = "dc public-key ca-fingerprint";

    public IEnumerable<Route> Routes =>
        [
            new(
                "GET PUT /v1/praetor/backup-plan",
                Scope.Namespace,
                $"{Common.Read} unencrypted",
                exchange =>
                    exchange.Method == "PUT"
                        ? SetAsync<StoredBackupPlan>(exchange, static it => it.Fault(), StoreAsync)
                        : GetAsync(exchange)
            )
            {
                ConsulPaths = static _ => ["/v1/snapshot"],
            },
            new("PUT DELETE /v1/praetor/backup-plan/pause", Scope.Namespace, "dc", SetPausedAsync)
            {
                ConsulPaths = static _ => ["/v1/snapshot"],
            },
            new("PUT /v1/praetor/backup-plan/recovery-key", Scope.Namespace, "dc public-key", SetRecoveryKeyAsync)
            {
                ConsulPaths = static _ => ["/v1/snapshot"],
            },
            new(
                "PUT /v1/praetor/backup-plan/next-recovery-key",
                Scope.Namespace,
                KeyParameters,
                it => SendKeyAsync(it, SettingsMethods.SetNextRecoveryKey)
            )
            {
                ConsulPaths = static _ => ["/v1/snapshot"],
            },
            new(
                "PUT DELETE /v1/praetor/backup-plan/encryption",
                Scope.Namespace,
                KeyParameters,
                it => SendKeyAsync(it, SettingsMethods.SetBackupEncryption)
            )
            {
                ConsulPaths = static _ => ["/v1/snapshot"],
            },
            new(
                "GET PUT /v1/praetor/external-checks",
                Scope.Namespace,
                Common.Read,
                exchange =>
                    exchange.Method == "PUT"
                        ? SetAsync<ExternalCheckSetting>(exchange, static it => it.Fault(), StoreAsync)
                        : GetExternalChecksAsync(exchange)
            )
            {
                ConsulPaths = static _ => ["/v1/health/state/"],
            },
        ];

    private ValueTask GetAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            SettingsMethods.GetBackupPlan,
            static datacenter => new DCSpecificRequest { Datacenter = datacenter },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonAsync(reply.Settings)
        );

    private ValueTask GetExternalChecksAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            SettingsMethods.GetExternalChecks,
            static datacenter => new DCSpecificRequest { Datacenter = datacenter },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonAsync(reply.Report)
        );

    private static async ValueTask SetAsync<T>(
        ApiExchange exchange,
        Func<T, string?> validate,
        Func<ApiExchange, T, ValueTask> store
    )
        where T : class, IJsonRecord<T>
    {
        if (await AgentRequests.DecodeBodyAsync<T>(exchange, LargeBodies.SmallMax) is { } setting)
        {
            await (validate(setting) is { } fault ? exchange.RespondBadRequestAsync(fault) : store(exchange, setting));
        }
    }

    private async ValueTask StoreAsync(ApiExchange exchange, StoredBackupPlan plan)
    {
        var request = new BackupPlanRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Plan = plan,
            AllowsUnencrypted = exchange.Query.Get("unencrypted") == "true",
        };
        var result = await agent.Server.CallAsync(SettingsMethods.SetBackupPlan, request, exchange.Aborted);
        await exchange.RespondWithErrorOrTrueAsync(result.Error);
    }

    private async ValueTask StoreAsync(ApiExchange exchange, ExternalCheckSetting setting)
    {
        var request = new ExternalChecksRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Setting = setting,
        };
        var result = await agent.Server.CallAsync(SettingsMethods.SetExternalChecks, request, exchange.Aborted);
        await exchange.RespondWithErrorOrTrueAsync(result.Error);
    }

    private async ValueTask SetPausedAsync(ApiExchange exchange)
    {
        var request = new BackupPauseRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Paused = exchange.Method == "PUT",
        };
        var result = await agent.Server.CallAsync(SettingsMethods.SetBackupsPaused, request, exchange.Aborted);
        await exchange.RespondWithErrorOrTrueAsync(result.Error);
    }

    private async ValueTask SendKeyAsync(ApiExchange exchange, RpcMethod<KnownKeyRequest, EmptyReply> method)
    {
        var key = new PublicRecoveryKey
        {
            PublicKey = exchange.Query.Get("public-key"),
            CAFingerprint = exchange.Query.Get("ca-fingerprint"),
        };
        var request = new KnownKeyRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Key = exchange.Method == "PUT" ? key : null,
        };
        var error = (await agent.Server.CallAsync(method, request, exchange.Aborted)).Error;
        await exchange.RespondWithErrorOrTrueAsync(
            error is { IsUnknownMethod: true }
                ? error with
                {
                    Text = "this setting needs Praetor 1.1 on all servers. Upgrade the servers first",
                }
                : error
        );
    }

    private async ValueTask SetRecoveryKeyAsync(ApiExchange exchange)
    {
        var request = new RecoveryKeyRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            PublicKey = exchange.Query.Get("public-key"),
        };
        var result = await agent.Server.CallAsync(SettingsMethods.SetRecoveryKey, request, exchange.Aborted);
        await (
            result.TryGet(out var key, out var error)
                ? exchange.RespondWithJsonAsync(key)
                : exchange.RespondWithErrorAsync(error)
        );
    }
}
