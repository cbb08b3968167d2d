using Praetor.Cli.Running;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.AgentCommands;
using Praetor.Model.Drains;
using Praetor.RestClient;
using static System.FormattableString;

namespace Praetor.Cli.Drains;

/// <summary>
/// Drains an instance or a node.
/// 1. Ask the leader until it admits the drain, and the catalog shows the maintenance mode.
/// 2. Wait until clients have noticed.
/// 3. Wait for the open requests, and keep asking the leader. Another instance may have failed, or a new leader may have
///    admitted a second drain. After a rejection, return to service and to step 1.
/// </summary>
internal sealed class DrainStart(DrainTarget target, int keep, IReadOnlyList<string> except, GoDuration wait)
{
    private const int StillBusy = 2;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    // The time tells this run's maintenance mode from that of another run, which this run must not undo.
    private readonly string _reason = $"{DrainTexts.ReasonPrefix} requested at {GoTime.From(target.Clock.GetUtcNow())}";

    public async Task<int> RunAsync()
    {
        var state = await target.ReadAsync();
        if (state.SidecarLacksAlias)
        {
            throw new CommandException(
                $"The sidecar of {target.ServiceId} has no alias check for that instance, so it would keep getting calls. "
                    + "Add a check with alias_service to the sidecar, or drain the whole node."
            );
        }

        var drain = new AgentCommand
        {
            Action = AgentCommandActions.Drain,
            Node = state.Node,
            ServiceID = target.ServiceId,
            ServiceName = state.ServiceName,
            Reason = _reason,
            Keep = keep,
            Except = except,
        };
        try
        {
            return await DrainAsync(drain);
        }
        catch (Exception failure) when (failure is ApiException or CommandException)
        {
            var advice = IsFromOldServer(failure) ? ". A drain needs Praetor 1.1 or later on all servers" : "";
            target.Warn($"{target.Subject} could not be drained: {failure.Message}{advice}.");
            await UndoAsync()
                .OrFailAsync($"Maintenance mode may still be on. To end it, run `praetor drain -end{target.Flag}`");
            return ExitCodes.Failure;
        }
    }

    private static bool IsFromOldServer(Exception failure) =>
        failure.Message.Contains("unknown action", StringComparison.Ordinal)
        || failure.Message.Contains("can't find", StringComparison.Ordinal);

    private static bool LacksInstances(string rejection) =>
        rejection.StartsWith(DrainTexts.TooFew, StringComparison.Ordinal);

    private async Task<int> DrainAsync(AgentCommand drain)
    {
        // Later, missing instances are no error, because a drained node leaves the catalog while its agent restarts.
        var rejection = await target.SubmitAsync(drain);
        if (rejection is not null && LacksInstances(rejection))
        {
            throw new CommandException(rejection);
        }

        while (true)
        {
            if (rejection is null)
            {
                var hasWaited = await WaitForClientsAsync();
                (var state, rejection) = await WaitForRequestsAsync(drain);
                if (rejection is null)
                {
                    return Conclude(state, hasWaited);
                }
            }

            target.Report(
                LacksInstances(rejection)
                    ? $"{DrainTexts.MustWait}, because too few other instances are in the catalog. "
                        + "If no instance is restarting, stop this command, and add instances or pass -except."
                    : $"{rejection}."
            );
            await ReturnToServiceAsync();
            if (target.IsOverdue)
            {
                throw new CommandException($"the timeout of {target.Timeout} has expired. {rejection}");
            }

            await target.PauseAsync(RetryInterval);
            rejection = await target.SubmitAsync(drain);
        }
    }

    /// <returns>False if the timeout has cut the wait short.</returns>
    private async Task<bool> WaitForClientsAsync()
    {
        DrainState state;
        while (!(state = await ReadDrainedAsync()).Synced)
        {
            if (target.IsOverdue)
            {
                throw new CommandException(
                    "the agent has not written the maintenance mode to the catalog. Read its log"
                );
            }

            await target.PauseAsync(PollInterval);
        }

        if (!DrainTexts.IsDrain(state.Reason))
        {
            target.Report($"{target.Subject} was already in maintenance mode: {state.Reason}");
        }

        target.Report($"{target.Subject} has left service discovery. Waiting {wait} for its clients to notice.");
        var began = target.Clock.GetTimestamp();
        while (target.Clock.GetElapsedTime(began) < wait.ToTimeSpan())
        {
            if (target.IsOverdue)
            {
                return false;
            }

            await target.PauseAsync(PollInterval);
        }

        return true;
    }

    /// <summary>Returns when no request is open, the timeout has expired, or the leader rejects the drain.</summary>
    private async Task<(DrainState State, string? Rejection)> WaitForRequestsAsync(AgentCommand drain)
    {
        while (true)
        {
            var state = await ReadDrainedAsync();
            var rejection = await target.SubmitAsync(drain);
            if (rejection is not null || state.OpenRequests == 0 || target.IsOverdue)
            {
                return (state, rejection);
            }

            target.Report(Invariant($"Waiting for open requests and connections: {state.OpenRequests}"));
            await target.PauseAsync(RetryInterval);
        }
    }

    private async Task<DrainState> ReadDrainedAsync() =>
        await target.ReadAsync() is { Reason.Length: > 0 } state
            ? state
            : throw new CommandException("another command has ended the maintenance mode");

    private int Conclude(DrainState state, bool hasWaited)
    {
        if (state.OpenRequests > 0 || !hasWaited)
        {
            var remainder =
                state.OpenRequests > 0
                    ? Invariant($"with open requests or connections: {state.OpenRequests}")
                    : "before the end of -wait";
            target.Warn(
                $"{target.Subject} is drained, but the timeout of {target.Timeout} has expired {remainder}. "
                    + $"Repeat the command to wait longer, or run `praetor drain -end{target.Flag}`."
            );
            return StillBusy;
        }

        if (state.UncountedInstances > 0)
        {
            var which =
                target.ServiceId.Length > 0
                    ? "the instance"
                    : Invariant($"{state.UncountedInstances} of the instances");
            target.Report($"No built-in sidecar reports the open requests of {which}, so only -wait applied.");
        }

        target.Report($"{target.Subject} is drained, and can be stopped.");
        return ExitCodes.Success;
    }

    /// <summary>
    /// The application may have been stopped after the drain of an earlier run, so such a drain ends only if the checks
    /// pass.
    /// </summary>
    private async Task ReturnToServiceAsync()
    {
        var reason = (await target.ReadAsync()).Reason;
        if (reason == _reason || (DrainTexts.IsDrain(reason) && await target.RunChecksAsync() is []))
        {
            await target.EndMaintenanceAsync();
            target.Report($"{target.Subject} has returned to service for now.");
        }
    }

    /// <summary>The agent may have started the maintenance mode although the request has failed.</summary>
    private async Task UndoAsync()
    {
        var reason = (await target.ReadAsync()).Reason;
        if (reason == _reason)
        {
            await target.EndMaintenanceAsync();
        }
        else if (reason.Length > 0)
        {
            target.Warn($"An earlier maintenance mode stays on: {reason}");
        }
    }
}
