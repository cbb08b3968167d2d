using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Intentions;
using Praetor.Server.Leadership;
using Praetor.Server.Requests;
using Praetor.Server.Versions;
using Praetor.State;

namespace Praetor.Server.ConfigEntries;

/// <summary>The leader task that replicates config entries from the primary datacenter to a secondary.</summary>
internal sealed partial class EntryReplication(
    StateStore store,
    Proposals proposals,
    RequestForwarding forwarding,
    IntentionMigration intentions,
    ServerSettings settings,
    TokenResolver tokens,
    VersionLimits versions,
    ReplicationMetrics metrics,
    Jitter jitter,
    TimeProvider time,
    ILogger<EntryReplication> logger
)
{
    // Two kinds are not replicated. Exported services are specific to a datacenter, and each datacenter binds its own
    // API gateways.
    private static readonly string[] Kinds =
    [
        .. ConfigEntryKinds.All.Except([ConfigEntryKinds.ExportedServices, ConfigEntryKinds.BoundApiGateway]),
    ];

    private static readonly RpcError Unreadable = RpcError.Invalid(
        "the replication token may not read this config entry, so this datacenter keeps a copy that may be outdated. "
            + "Grant the token operator:write, and read access to all services and their intentions"
    );

    private readonly RateLimitedLog _filtered = new(time, TimeSpan.FromMinutes(10));

    public void AddTo(LeaderTasks tasks)
    {
        if (!settings.IsPrimary)
        {
            var loop = new ReplicationLoop(
                RoundAsync,
                error => LogFailed(logger, settings.PrimaryDatacenter, error),
                metrics,
                jitter,
                time
            );
            tasks.Add("config-entries", loop.RunAsync);
        }
    }

    /// <summary>Waits for a change in the primary datacenter, and applies the differences locally.</summary>
    /// <returns>The primary's index up to which replication is complete.</returns>
    private async ValueTask<RpcResult<ulong>> RoundAsync(ulong index, CancellationToken cancellationToken)
    {
        var token = tokens.AgentTokens[AgentTokenKind.Replication];
        if (token.Length == 0 && settings.Acl is { Enabled: true, AllowsByDefault: false })
        {
            // The primary would return a filtered list, without saying so to a client that has no token.
            return RpcError.Invalid("no replication token is set");
        }

        if (store.View().IsLocalToken(token))
        {
            // The request would be anonymous in the primary datacenter, with the same result.
            return RpcError.Invalid("the replication token is a local token. Set a global token instead");
        }

        var request = new ConfigEntryListAllRequest
        {
            Token = token,
            Datacenter = settings.PrimaryDatacenter,
            Kinds = Kinds,
            MinQueryIndex = index,
            MaxQueryTime = ReplicationLoop.WaitMax,
            ReturnIfIndexIsLower = true,
        };
        var result = await forwarding.ToDatacenterAsync(
            settings.PrimaryDatacenter,
            ConfigEntryMethods.ListAll,
            request,
            cancellationToken
        );
        if (!result.TryGet(out var primary, out var error))
        {
            return error;
        }

        if (primary.ResultsFilteredByAcls && _filtered.IsDue(out _))
        {
            LogFiltered(logger, settings.PrimaryDatacenter);
        }

        var view = store.View();
        var local = view.ConfigEntries(null).Value;
        var (wanted, failure) = OlderIntentions.Adapt(
            primary.Entries,
            versions.Usable,
            isStored: it => it.Hash != 0 && view.ConfigEntry(null, it.Kind, it.Name).Value?.Hash == it.Hash
        );

        // The primary does not tell a client without a token that it has filtered a list.
        var mayBeFiltered = primary.ResultsFilteredByAcls || (token.Length == 0 && settings.Acl.Enabled);
        foreach (var change in EntryDifference.Between(local, wanted, Kinds))
        {
            if (
                change.Op == ConfigEntryOp.Delete
                && mayBeFiltered
                && await ConfirmDeletionAsync(change.Entry, token, cancellationToken) is { } doubt
            )
            {
                failure ??= Named(change.Entry, doubt);
                continue;
            }

            var written = await proposals.ProposeConditionalAsync(
                MessageType.ConfigEntry,
                change with
                {
                    Datacenter = settings.Datacenter,
                },
                CommandAuthor.Replication,
                cancellationToken
            );
            // A rejected config entry may depend on a later one in this round. The next round then writes it.
            if (written.Error is { } rejection)
            {
                failure ??= Named(change.Entry, rejection);
            }
        }

        failure ??= await intentions.EntriesReplicatedAsync(primary.Index, token, cancellationToken);
        return failure is { } first ? first : primary.Index;
    }

    /// <summary>
    /// Returns null if the primary datacenter confirms that a config entry no longer exists. The local copy of the token's
    /// policies cannot decide that, because it may be older than the list. It only saves requests that would be denied.
    /// </summary>
    private async ValueTask<RpcError?> ConfirmDeletionAsync(
        ConfigEntry entry,
        string token,
        CancellationToken cancellationToken
    )
    {
        var resolved = await tokens.ResolveAsync(token, cancellationToken);
        if (resolved.TryGet(out var permissions, out _) && !permissions.CanRead(entry))
        {
            return Unreadable;
        }

        var request = new ConfigEntryQuery
        {
            Token = token,
            Datacenter = settings.PrimaryDatacenter,
            Kind = entry.Kind,
            Name = entry.Name,
        };
        var result = await forwarding.ToDatacenterAsync(
            settings.PrimaryDatacenter,
            ConfigEntryMethods.Get,
            request,
            cancellationToken
        );
        if (!result.TryGet(out var reply, out var error))
        {
            return error.Kind == RpcErrorKind.PermissionDenied ? Unreadable : error;
        }

        // If the spelling has changed, the list has the new spelling, and this round writes it.
        return reply.Entry?.Name == entry.Name ? RpcError.Invalid("it was written again during the round") : null;
    }

    private static RpcError Named(ConfigEntry entry, RpcError error) =>
        error with
        {
            Text = $"{entry.Kind} {GoQuote.Quote(entry.Name)}: {error.Text}",
        };

    [LoggerMessage(
        LogLevel.Warning,
        "replication of config entries failed, will retry: primary_datacenter={Datacenter} error={Error}"
    )]
    private static partial void LogFailed(ILogger logger, string datacenter, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "the replication token lacks permission to read all config entries, "
            + "so this datacenter does not create, update or delete the others. "
            + "Grant the token operator:write, and read access to all services and their intentions: "
            + "primary_datacenter={Datacenter}"
    )]
    private static partial void LogFiltered(ILogger logger, string datacenter);
}
