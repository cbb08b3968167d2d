using Microsoft.Extensions.Logging;
using Praetor.Foundation.Ids;
using Praetor.Model.Operations;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.Intentions;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Operations;

namespace Praetor.Server.Leadership;

/// <summary>The leader's task that writes the missing <see cref="ServerFacts"/> into the system metadata, once all servers know them.</summary>
internal sealed partial class ServerFactWriter(
    StateStore store,
    Proposals proposals,
    ServerDirectory servers,
    IntentionMigration intentions,
    ServerSettings settings,
    IIdSource ids,
    ILogger<ServerFactWriter> logger
)
{
    public void AddTo(LeaderTasks tasks) => tasks.AddRounds(RoundAsync);

    private async ValueTask RoundAsync(CancellationToken cancellationToken)
    {
        if (!servers.HasServerWithoutFacts())
        {
            await EnsureServerSecretAsync(cancellationToken);
            if (await intentions.RoundAsync(cancellationToken) is { } error)
            {
                LogNoServerFact(logger, ServerFacts.IntentionFormat, error.Text);
            }

            await EnsureServerFactsAsync(cancellationToken);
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
