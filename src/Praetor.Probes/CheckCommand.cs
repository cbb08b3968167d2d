using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Processes.Children;

namespace Praetor.Probes;

/// <summary>Runs a check's command as a child process.</summary>
internal static class CheckCommand
{
    /// <summary>Runs a command until it exits. On timeout, kills its descendants and its process group.</summary>
    /// <param name="args">The program and its arguments, which are passed without a shell.</param>
    /// <param name="timeout">How long it may take.</param>
    /// <param name="outputMax">How many bytes at the end of the output are kept.</param>
    /// <param name="time">The clock for the timeout.</param>
    /// <param name="cancellationToken">Kills the command.</param>
    public static async ValueTask<CommandResult> RunAsync(
        IReadOnlyList<string> args,
        GoDuration timeout,
        int outputMax,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var limit = new ResettableTimeout(timeout.ToTimeSpan(), time, cancellationToken);
        var output = new TailBuffer(outputMax);
        try
        {
            using var child = ChildProcess.Start(new(args) { Output = ChildOutput.Merged, HasOwnGroup = true });
            await child.CompleteAsync(
                output.AddAllAsync(child.Output, limit.Token),
                output.AddAllAsync(child.Error, limit.Token),
                child.RunAsync(input: default, limit.Token)
            );
            return CommandResult.Ended(child.ExitCode, output);
        }
        catch (ChildStartException failure)
        {
            return CommandResult.Failed(failure.Message);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return CommandResult.TimedOut(timeout, output.ToString());
        }
    }
}
