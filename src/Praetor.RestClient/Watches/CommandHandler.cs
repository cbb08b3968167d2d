using System.Globalization;
using Praetor.Processes.Children;

namespace Praetor.RestClient.Watches;

/// <summary>
/// A watch handler that runs a command for each change. The command receives the JSON on its standard input, and the
/// index in <c>CONSUL_INDEX</c>.
/// </summary>
/// <param name="command">The command and its arguments.</param>
/// <param name="usesShell">Whether a shell runs them, joined to one line.</param>
/// <param name="isInAgent">
/// An agent captures the command's output. It leaves a cancelled command running, because that command may be
/// restarting the agent. Otherwise, the command shares this process's output, and gets SIGTERM when it is cancelled.
/// </param>
public sealed class CommandHandler(IReadOnlyList<string> command, bool usesShell, bool isInAgent) : IWatchHandler
{
    /// <inheritdoc/>
    public async Task<HandlerOutcome> RunAsync(WatchChange change, CancellationToken cancellationToken)
    {
        try
        {
            using var child = ChildProcess.Start(
                ChildCommand.Create(command, usesShell) with
                {
                    Output = isInAgent ? ChildOutput.Merged : ChildOutput.Shared,
                    EditEnvironment = it => it["CONSUL_INDEX"] = change.Index.ToString(CultureInfo.InvariantCulture),
                }
            );
            return await WaitAsync(child, [.. change.Json, (byte)'\n'], cancellationToken);
        }
        catch (ChildStartException failure)
        {
            return new HandlerOutcome(failure.Message);
        }
    }

    private async Task<HandlerOutcome> WaitAsync(ChildProcess child, byte[] input, CancellationToken cancellationToken)
    {
        try
        {
            var output = HandlerOutput.ReadAsync(child.Output, cancellationToken);
            var error = HandlerOutput.ReadAsync(child.Error, cancellationToken);
            await Task.WhenAll(output, error, child.RunAsync(input, cancellationToken));
            return new HandlerOutcome(child.Failure, await output + await error);
        }
        catch (OperationCanceledException) when (!isInAgent)
        {
            child.RequestExit();
            throw;
        }
    }
}
