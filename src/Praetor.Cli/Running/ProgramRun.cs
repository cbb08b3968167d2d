using System.Text;
using Praetor.Processes.Children;

namespace Praetor.Cli.Running;

/// <summary>The result of running a short-lived external program, such as <c>nft</c>.</summary>
/// <param name="Output">Its standard output.</param>
/// <param name="Fault">Why it did not start or did not succeed, with its standard error; null if it succeeded.</param>
internal sealed record ProgramRun(string Output, string? Fault)
{
    // Most such programs take milliseconds. systemctl waits up to 40 seconds for a sidecar that drains.
    private static readonly TimeSpan DurationMax = TimeSpan.FromSeconds(60);

    /// <param name="command">The program, which is looked for in PATH, and its arguments.</param>
    /// <param name="input">Its standard input.</param>
    public static async Task<ProgramRun> RunAsync(
        CommandContext context,
        IReadOnlyList<string> command,
        string input,
        CancellationToken cancellationToken
    )
    {
        using var late = new CancellationTokenSource(DurationMax, context.Clock);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            using var child = ChildProcess.Start(new(command) { Output = ChildOutput.Separate });
            var output = ChildText.Open(child.Output).ReadToEndAsync(ended.Token);
            var error = ChildText.Open(child.Error).ReadToEndAsync(ended.Token);
            await child.CompleteAsync(output, error, child.RunAsync(Encoding.UTF8.GetBytes(input), ended.Token));
            var fault = $"{string.Join(' ', command)}: {child.Failure}: {(await error).Trim()}";
            return new ProgramRun(await output, child.Failure is null ? null : fault);
        }
        catch (ChildStartException failure)
        {
            return new ProgramRun("", failure.Message);
        }
        catch (OperationCanceledException) when (late.IsCancellationRequested)
        {
            return new ProgramRun("", $"{command[0]} did not finish before the timeout");
        }
    }
}
