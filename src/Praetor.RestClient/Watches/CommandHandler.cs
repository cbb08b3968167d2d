using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using Praetor.Foundation.Processes;

namespace Praetor.RestClient.Watches;

/// <summary>
/// A watch handler that runs a command for each change. The command receives the JSON on its standard input, and the
/// index in <c>CONSUL_INDEX</c>.
/// </summary>
/// <param name="command">The command and its arguments.</param>
/// <param name="usesShell">Whether a shell runs them, joined to one line.</param>
/// <param name="recordsOutput">
/// Whether to capture the command's output. Otherwise it inherits this process's output.
/// </param>
/// <param name="requestEnd">
/// Asks a process and its children to terminate when a run is cancelled. Null leaves the command running. An agent
/// needs that, because a watch handler may restart the agent.
/// </param>
public sealed class CommandHandler(
    IReadOnlyList<string> command,
    bool usesShell,
    bool recordsOutput,
    Action<int>? requestEnd = null
) : IWatchHandler
{
    /// <inheritdoc/>
    public async Task<HandlerOutcome> RunAsync(WatchChange change, CancellationToken cancellationToken)
    {
        using var process = new Process { StartInfo = StartInfo(change.Index) };
        try
        {
            process.Start();
        }
        catch (Exception failure) when (failure is Win32Exception or InvalidOperationException)
        {
            // The program cannot be run, or its name is empty.
            return new HandlerOutcome($"fork/exec {command[0]}: {failure.Message}");
        }

        try
        {
            return await ExitedAsync(process, change.Json, cancellationToken);
        }
        catch (OperationCanceledException) when (requestEnd is not null && !process.HasExited)
        {
            requestEnd(process.Id);
            throw;
        }
    }

    private async Task<HandlerOutcome> ExitedAsync(
        Process process,
        ReadOnlyMemory<byte> json,
        CancellationToken cancellationToken
    )
    {
        // Read the output while writing the input, because a handler may write before it has read everything.
        var output = recordsOutput
            ? Task.WhenAll(
                HandlerOutput.ReadAsync(process.StandardOutput.BaseStream, cancellationToken),
                HandlerOutput.ReadAsync(process.StandardError.BaseStream, cancellationToken)
            )
            : Task.FromResult<string[]>([]);
        try
        {
            await using var input = process.StandardInput.BaseStream;
            await input.WriteAsync(json, cancellationToken);
            input.WriteByte((byte)'\n');
        }
        catch (IOException)
        {
            // The handler does not read its input.
        }

        await process.WaitForExitAsync(cancellationToken);
        var text = string.Concat(await output);
        if (recordsOutput)
        {
            // Disposing the process does not close these streams.
            process.StandardOutput.Close();
            process.StandardError.Close();
        }

        return new HandlerOutcome(
            process.ExitCode == 0
                ? null
                : string.Create(CultureInfo.InvariantCulture, $"exit status {process.ExitCode}"),
            text
        );
    }

    private ProcessStartInfo StartInfo(ulong index)
    {
        var info = ShellCommand.StartInfo(command, usesShell);
        info.RedirectStandardInput = true;
        info.RedirectStandardOutput = recordsOutput;
        info.RedirectStandardError = recordsOutput;
        info.Environment["CONSUL_INDEX"] = index.ToString(CultureInfo.InvariantCulture);
        return info;
    }
}
