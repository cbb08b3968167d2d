using Microsoft.Extensions.Logging;
using Praetor.Foundation.Ids;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Operations;

namespace Praetor.Server.Leadership;

/// <summary>The leader's task that writes the missing <see cref="ServerFacts"/> into the system metadata, once all servers know them.</summary>
internal sealed partial class ServerFactWriter(
    StateStore store,
    Proposals proposals,
    ServerDirectory servers,
    ServerSettings settings,
    IIdSource ids,
    ILogger<ServerFactWriter> logger
)
{
    public void AddTo(LeaderTasks tasks) => tasks.AddRounds(RoundAsync);

    private async ValueTask RoundAsync(CancellationToken cancellationToken)
    {
        if (!HasOldServer())
        {
            await EnsureServerSecretAsync(cancellationToken);
            await EnsureIntentionFormatAsync(cancellationToken);
            await EnsureServerFactsAsync(cancellationToken);
        }
    }

    /// <summary>Such a server would ignore the facts and get another state, or, before 1.9, stop at their log entries.</summary>
    private bool HasOldServer() =>
        servers.Own().Any(static known => known.Server.Version is { } version && version < ServerFacts.KnownSince);

    /// <summary>
    /// Without intentions of the old form there is nothing to convert. It also sets the index of the configuration entries, by which clients
    /// can wait for the first one.
    /// </summary>
    private async ValueTask EnsureIntentionFormatAsync(CancellationToken cancellationToken)
    {
        var view = store.View();
        if (view.SystemMetadata(null, ServerFacts.IntentionFormat).Value is not null || view.HasLegacyIntentions)
        {
            return;
        }

        var result = await proposals.ProposeAsync(
            MessageType.Intention,
            new IntentionRequest { Op = IntentionRequest.DeleteAll },
            cancellationToken
        );
        if (result.Error is { } error)
        {
            LogNoServerFact(logger, ServerFacts.IntentionFormat, error.Text);
        }
    }

    private async ValueTask EnsureServerFactsAsync(CancellationToken cancellationToken)
    {
        var view = store.View();
        foreach (var fact in ServerFacts.All.Where(fact => view.SystemMetadata(null, fact).Value is null))
        {
            await WriteServerFactAsync(new() { Key = fact, Value = "true" }, cancellationToken);
        }
    }

    private ValueTask EnsureServerSecretAsync(CancellationToken cancellationToken) =>
        settings.Acl.Enabled && store.View().ServerSecret.Length == 0
            ? WriteServerFactAsync(
                new() { Key = ServerFacts.ManagementSecret, Value = ids.NewUuid() },
                cancellationToken
            )
            : ValueTask.CompletedTask;

    private async ValueTask WriteServerFactAsync(SystemMetadataEntry fact, CancellationToken cancellationToken)
    {
        var request = new SystemMetadataRequest { Op = "upsert", Entry = fact };
        if (await proposals.WriteAsync(MessageType.SystemMetadata, request, cancellationToken) is { } error)
        {
            LogNoServerFact(logger, fact.Key, error.Text);
        }
    }

    [LoggerMessage(
        EventId = 5118,
        Level = LogLevel.Warning,
        Message = "could not write the system metadata {Key}, will retry: error={Error}"
    )]
    private static partial void LogNoServerFact(ILogger logger, string key, string error);
}
