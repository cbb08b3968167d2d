using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using Praetor.Foundation.Processes;
using Praetor.Foundation.Text;
using Praetor.RestClient;

namespace Praetor.Renderer.Commands;

/// <summary>Starts the operator's commands. They share the input and the outputs of this process.</summary>
/// <param name="exported">See <see cref="ExportedVariables"/>.</param>
/// <param name="time">For the timeouts.</param>
internal sealed class CommandStarter(IReadOnlyDictionary<string, string> exported, TimeProvider time)
{
    /// <summary>Starts a program by its path, or from <c>PATH</c>.</summary>
    /// <exception cref="RendererException">There is no such program, or it cannot be executed.</exception>
    public static Process Start(ProcessStartInfo info)
    {
        var name = info.FileName;
        info.FileName =
            ProgramPath.Of(name)
            ?? throw new RendererException($"exec: {GoQuote.Quote(name)}: executable file not found in $PATH");
        try
        {
            return Process.Start(info)!; // Null only with UseShellExecute.
        }
        catch (Win32Exception failure)
        {
            throw new RendererException(
                $"exec: {GoQuote.Quote(name)}: {Marshal.GetPInvokeErrorMessage(failure.NativeErrorCode).ToLowerInvariant()}"
            );
        }
    }

    /// <inheritdoc cref="Start(ProcessStartInfo)"/>
    public Process Start(CommandSettings command)
    {
        var info = ShellCommand.StartInfo(command.Words, command.UsesShell);
        command.Apply(info.Environment, exported);
        return Start(info);
    }

    /// <summary>
    /// Runs a command and waits for it to exit. A command without a timeout is only started. Returns an error message,
    /// or null.
    /// </summary>
    public async Task<string?> RunAsync(CommandSettings command)
    {
        try
        {
            using var process = Start(command);
            if (command.Timeout == TimeSpan.Zero)
            {
                return null;
            }

            if (!await EndsInTimeAsync(process, command.Timeout, CancellationToken.None))
            {
                return OverdueText(command);
            }

            if (process.ExitCode == 0)
            {
                return null;
            }

            return $"command exited with a non-zero exit status ({process.ExitCode})";
        }
        catch (RendererException failure)
        {
            return failure.Message;
        }
    }

    /// <summary>
    /// Waits for a process. If it exceeds the timeout (zero: none), it is killed with its descendants, and the result
    /// is false.
    /// </summary>
    public async Task<bool> EndsInTimeAsync(Process process, TimeSpan timeout, CancellationToken cancellationToken)
    {
        try
        {
            await process
                .WaitForExitAsync(cancellationToken)
                .WaitAsync(timeout > TimeSpan.Zero ? timeout : Timeout.InfiniteTimeSpan, time, cancellationToken);
            return true;
        }
        catch (TimeoutException)
        {
            process.Kill(entireProcessTree: true);
            return false;
        }
    }

    public static string OverdueText(CommandSettings command) =>
        $"command did not exit within time limit (\"{GoDuration.From(command.Timeout)}\")";
}
