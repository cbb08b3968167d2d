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
            foreach (var entry in ListComputed(view))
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

        if (!isValid)
        {
            files.DeleteState(check.CheckID);
        }

        return isValid ? check with { Status = state.Status, Output = state.Output } : check;
    }

    /// <summary>
    /// Deletes the results that <see cref="SaveAtStop"/> has saved, because a start after a crash must not find them
    /// again. Call it when the checks begin to run, so that a start that fails earlier keeps them for the next attempt.
    /// </summary>
    public void DeleteAtStart(LocalView view)
    {
        try
        {
            foreach (var entry in ListComputed(view))
            {
                files.DeleteState(entry.Check.CheckID);
            }
        }
        catch (StorageException failure)
        {
            // The results expire within a minute, so the agent can run without the deletion.
            LogNotDeleted(logger, failure.Message);
        }
    }

    private static IEnumerable<CheckEntry> ListComputed(LocalView view) =>
        view.LiveChecks.Where(static it => it.Type is { } type && !IsTtl(type));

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
        LogLevel.Warning,
        "The agent could not save the results of its checks. After the next start, the checks are critical until they have run: error={Fault}"
    )]
    private static partial void LogNotSaved(ILogger logger, string fault);

    [LoggerMessage(
        LogLevel.Warning,
        "The agent could not delete the check results that it saved at its last stop: error={Fault}"
    )]
    private static partial void LogNotDeleted(ILogger logger, string fault);
}
