using System.ComponentModel;
using System.Diagnostics;
using Praetor.Foundation.Text;

namespace Praetor.Probes;

/// <summary>Runs a check's command as a child process.</summary>
internal static class ChildCommand
{
    private const int FileNotFound = 2;

    /// <summary>Runs a command until it exits. On timeout, kills the process and all its descendants.</summary>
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
        if (args[0].Length == 0)
        {
            return CommandResult.Failed("exec: no command");
        }

        using var limit = new CancellationTokenSource(timeout.ToTimeSpan(), time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        using var process = new Process { StartInfo = StartOf(args) };
        try
        {
            process.Start();
        }
        catch (Win32Exception failure)
        {
            return CommandResult.Failed(Describe(args[0], failure));
        }

        // Disposing the process does not close its output streams.
        await using var printed = process.StandardOutput.BaseStream;
        await using var errors = process.StandardError.BaseStream;
        var output = new TailBuffer(outputMax);
        try
        {
            process.StandardInput.Close();
            await Task.WhenAll(
                output.AddAllAsync(printed, ended.Token),
                output.AddAllAsync(errors, ended.Token),
                process.WaitForExitAsync(ended.Token)
            );
        }
        catch (OperationCanceledException)
        {
            // Kill the descendants too, or a hanging check would leak a process on every run.
            process.Kill(entireProcessTree: true);
            OrphanedWriters.Kill(printed, errors);
            cancellationToken.ThrowIfCancellationRequested();
            return CommandResult.TimedOut(timeout);
        }

        return CommandResult.Ended(process.ExitCode, output);
    }

    private static ProcessStartInfo StartOf(IReadOnlyList<string> args) =>
        new(args[0], args.Skip(1))
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };

    private static string Describe(string program, Win32Exception failure)
    {
        var isPath = program.Contains('/', StringComparison.Ordinal);
        return failure.NativeErrorCode == FileNotFound && !isPath
            ? $"exec: {GoQuote.Quote(program)}: executable file not found in $PATH"
            : $"fork/exec {program}: {ReasonOf(failure)}";
    }

    private static string ReasonOf(Win32Exception failure) =>
        failure.NativeErrorCode switch
        {
            FileNotFound => "no such file or directory",
            13 => "permission denied",
            8 => "exec format error",
            _ => failure.Message.ToLowerInvariant(),
        };
}
