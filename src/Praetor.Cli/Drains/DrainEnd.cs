using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Drains;

namespace Praetor.Cli.Drains;

/// <summary>Ends a drain when new results of all checks pass, and waits until the catalog has the change.</summary>
internal sealed class DrainEnd(DrainTarget target)
{
    private const int ChecksShownMax = 5;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(3);

    public async Task<int> RunAsync()
    {
        var isDrained = await IsDrainedAsync();
        if (isDrained)
        {
            await WaitForChecksAsync();

            // An operator may have replaced the drain with another maintenance mode meanwhile.
            if (await IsDrainedAsync())
            {
                await target.EndMaintenanceAsync();
            }
        }

        await WaitForCatalogAsync();
        return target.Print(
            isDrained
                ? CommandOutcome.Changed($"{target.Subject} has passed its checks, and the drain has ended.")
                : CommandOutcome.Unchanged(
                    target.ServiceId.Length > 0
                        ? "the instance has no drain of its own. To end the drain of the node, omit -service."
                        : "the node is not drained. To end the drain of an instance, pass -service."
                )
        );
    }

    /// <exception cref="CommandException">The maintenance mode is not a drain.</exception>
    private async Task<bool> IsDrainedAsync()
    {
        var reason = (await target.ReadAsync()).Reason;
        return reason.Length == 0 || DrainTexts.IsDrain(reason)
            ? reason.Length > 0
            : throw new CommandException(
                $"{target.Subject} stays in maintenance mode, because no drain has started it. The reason is: {Columns.Printable(reason)}\n"
                    + $"When that work is done, run `praetor maint -disable{target.Flag}`."
            );
    }

    private async Task WaitForChecksAsync()
    {
        while (await target.RunChecksAsync() is [_, ..] failing)
        {
            var shown = failing.Take(ChecksShownMax).ToList();
            if (target.IsOverdue)
            {
                throw new CommandException(
                    $"{target.Subject} stays drained, because checks still fail after {target.Timeout}:\n"
                        + string.Concat(shown.Select(static it => $"  {Describe(it)}\n"))
                        + $"Fix the cause, and repeat the command. To end the drain anyway, run `praetor maint -disable{target.Flag}`."
                );
            }

            target.Report($"Waiting for failing checks: {string.Join(", ", shown.Select(GetName))}");
            await target.PauseAsync(RetryInterval);
        }
    }

    private static string Describe(FailingCheck check) =>
        Columns.Printable($"{GetName(check)}: {check.Output.Split('\n')[0]}").TrimEnd(':', ' ');

    private static string GetName(FailingCheck check) =>
        check.CheckID.Length > 0 ? check.CheckID : "a check that the ACL token may not read";

    private async Task WaitForCatalogAsync()
    {
        var began = target.Clock.GetTimestamp();
        while (await target.ReadAsync() is not { Synced: true, Reason: "" } and var state)
        {
            if (state.Reason.Length > 0)
            {
                throw new CommandException(
                    $"Another command has started maintenance mode again: {Columns.Printable(state.Reason)}"
                );
            }

            if (target.IsOverdue)
            {
                throw new CommandException(
                    $"The drain has ended at the agent, but the catalog does not show that after {target.Timeout}. "
                        + "The agent keeps trying. To find the cause, run `praetor status`."
                );
            }

            if (target.Clock.GetElapsedTime(began) > SilenceMax)
            {
                target.Report("Waiting for the agent to write its state to the catalog.");
            }

            await target.PauseAsync(PollInterval);
        }
    }
}
