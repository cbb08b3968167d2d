using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Foundation.Storage;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Services;

namespace Praetor.Agent.Persistence;

/// <summary>
/// Keeps the results of checks across a restart of the agent. Without them, every check would be critical until its
/// first run, which takes healthy services out of discovery and invalidates sessions.
/// </summary>
/// <param name="bootId">See <see cref="AgentSeams.BootId"/>.</param>
internal sealed partial class SavedResults(DefinitionFiles files, string bootId, TimeProvider time, ILogger logger)
{
    // This is long enough for a restart or an upgrade. An older result says little about the service.
    private static readonly TimeSpan AgeMax = TimeSpan.FromSeconds(60);

    /// <summary>Saves the report of a TTL check, which stays valid for the TTL.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void SaveReport(HealthCheck check, TimeSpan ttl) => files.Save(ToState(check, ttl));

    /// <summary>Saves the results of all checks that the agent computes itself. Call it when the checks have stopped.</summary>
    public void SaveAtStop(LocalView view)
    {
        try
        {
            foreach (var entry in view.LiveChecks.Where(static it => it.Type is { } type && !IsTtl(type)))
            {
                files.Save(ToState(entry.Check, AgeMax) with { BootID = bootId });
            }
        }
        catch (StorageException failure)
        {
            // A full disk must not prevent the stop.
            LogNotSaved(logger, failure.Message);
        }
    }

    /// <summary>Returns the check with its saved result, or unchanged if there is no valid result.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public HealthCheck Restore(HealthCheck check, CheckType type)
    {
        if (files.State(check.CheckID) is not { } state)
        {
            return check;
        }

        // A reboot has also stopped the service that a probe had found healthy.
        var isValid =
            state.BootID == (IsTtl(type) ? "" : bootId)
            && state.Expires > time.GetUtcNow().ToUnixTimeSeconds()
            && HealthStatus.IsValid(state.Status);

        // A newer result of a probe does not replace the file, so a start after a crash must not find it again.
        if (!isValid || !IsTtl(type))
        {
            files.DeleteState(check.CheckID);
        }

        return isValid ? check with { Status = state.Status, Output = state.Output } : check;
    }

    private static bool IsTtl(CheckType type) => CheckKinds.Get(type) == CheckKind.Ttl;

    private PersistedCheckState ToState(HealthCheck check, TimeSpan validFor) =>
        new()
        {
            CheckID = check.CheckID,
            Status = check.Status,
            Output = check.Output,
            Expires = (time.GetUtcNow() + validFor).ToUnixTimeSeconds(),
        };

    [LoggerMessage(
        EventId = 11419,
        Level = LogLevel.Warning,
        Message = "The agent could not save the results of its checks. After the next start, the checks are critical until they have run: error={Fault}"
    )]
    private static partial void LogNotSaved(ILogger logger, string fault);
}
