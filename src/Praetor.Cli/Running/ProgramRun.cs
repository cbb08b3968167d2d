using System.ComponentModel;
using System.Diagnostics;
using Praetor.RestClient;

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
    public static async Task<ProgramRun> OfAsync(
        CommandContext context,
        IReadOnlyList<string> command,
        string input,
        CancellationToken cancellationToken
    )
    {
        if (ProgramPath.Of(command[0]) is not { } program)
        {
            return new ProgramRun("", $"{command[0]}: executable file not found in $PATH");
        }

        var start = new ProcessStartInfo(program, command.Skip(1));
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        using var process = new Process { StartInfo = start };
        using var late = new CancellationTokenSource(DurationMax, context.Clock);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            process.Start();
            var output = process.StandardOutput.ReadToEndAsync(ended.Token);
            var error = process.StandardError.ReadToEndAsync(ended.Token);
            await Task.WhenAll(
                output,
                error,
                SendAsync(process, input, ended.Token),
                process.WaitForExitAsync(ended.Token)
            );
            var fault = $"{string.Join(' ', command)}: exit status {process.ExitCode}: {(await error).Trim()}";
            return new ProgramRun(await output, process.ExitCode == 0 ? null : fault);
        }
        catch (Win32Exception failure)
        {
            return new ProgramRun("", $"{command[0]}: {new Win32Exception(failure.NativeErrorCode).Message}");
        }
        catch (OperationCanceledException) when (late.IsCancellationRequested)
        {
            process.Kill(entireProcessTree: true);
            return new ProgramRun("", $"{command[0]} did not finish before the timeout");
        }
    }

    private static async Task SendAsync(Process process, string input, CancellationToken cancellationToken)
    {
        try
        {
            await using var writer = process.StandardInput;
            await writer.WriteAsync(input.AsMemory(), cancellationToken);
        }
        catch (IOException)
        {
            // The program has exited without reading its input. Its exit code says why.
        }
    }
}
