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

/// <summary>
/// A leader task that writes the missing <see cref="FeatureFlags"/> to the system metadata, as soon as all servers
/// support those features.
/// </summary>
internal sealed partial class FeatureFlagWriter(
    StateStore store,
    Proposals proposals,
    ServerDirectory servers,
    IntentionMigration intentions,
    ServerSettings settings,
    IIdSource ids,
    ILogger<FeatureFlagWriter> logger
)
{
    public void AddTo(LeaderTasks tasks) => tasks.AddRounds(RoundAsync);

    private async ValueTask RoundAsync(CancellationToken cancellationToken)
    {
        if (!servers.HasServerWithoutFeatures())
        {
            await EnsureServerSecretAsync(cancellationToken);
            if (await intentions.RoundAsync(cancellationToken) is { } error)
            {
                LogFeatureFlagNotWritten(logger, FeatureFlags.IntentionFormat, error.Text);
            }

            await EnsureFeatureFlagsAsync(cancellationToken);
        }
    }

    private async ValueTask EnsureFeatureFlagsAsync(CancellationToken cancellationToken)
    {
        var view = store.View();
        foreach (var flag in FeatureFlags.All.Where(flag => view.SystemMetadata(null, flag).Value is null))
        {
            await WriteFeatureFlagAsync(new() { Key = flag, Value = "true" }, cancellationToken);
        }
    }

    private ValueTask EnsureServerSecretAsync(CancellationToken cancellationToken) =>
        settings.Acl.Enabled && store.View().ServerSecret.Length == 0
            ? WriteFeatureFlagAsync(
                new() { Key = FeatureFlags.ManagementSecret, Value = ids.NewUuid() },
                cancellationToken
            )
            : ValueTask.CompletedTask;

    private async ValueTask WriteFeatureFlagAsync(SystemMetadataEntry flag, CancellationToken cancellationToken)
    {
        var request = new SystemMetadataRequest { Op = "upsert", Entry = flag };
        if (
            await proposals.WriteAsync(MessageType.SystemMetadata, request, CommandAuthor.None, cancellationToken) is
            { } error
        )
        {
            LogFeatureFlagNotWritten(logger, flag.Key, error.Text);
        }
    }

    [LoggerMessage(LogLevel.Warning, "could not write the system metadata {Key}, will retry: error={Error}")]
    private static partial void LogFeatureFlagNotWritten(ILogger logger, string key, string error);
}
