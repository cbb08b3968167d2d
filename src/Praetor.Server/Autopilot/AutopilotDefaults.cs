using Microsoft.Extensions.Logging;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.State;

namespace Praetor.Server.Autopilot;

/// <summary>
/// The leader task that stores the leader's configured autopilot settings if the state store has none.
/// </summary>
internal sealed partial class AutopilotDefaults(
    StateStore store,
    Proposals proposals,
    ServerSettings settings,
    ILogger<AutopilotDefaults> logger
)
{
    public void AddTo(LeaderTasks tasks) => tasks.AddRounds(RoundAsync);

    private async ValueTask RoundAsync(CancellationToken cancellationToken)
    {
        var view = store.View();
        if (view.AutopilotConfig(null).Value is not null)
        {
            return;
        }

        var request = new AutopilotSetConfigRequest { Config = settings.Autopilot };
        var result = await proposals.ProposeUnlessRestoredAsync(
            view.Version,
            MessageType.Autopilot,
            request,
            CommandAuthor.None,
            cancellationToken
        );
        if (result.Error is { } error)
        {
            LogNoAutopilotConfig(logger, error.Text);
        }
    }

    [LoggerMessage(LogLevel.Warning, "could not write the default autopilot configuration, will retry: error={Error}")]
    private static partial void LogNoAutopilotConfig(ILogger logger, string error);
}
