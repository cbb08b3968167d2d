using System.ComponentModel;
using System.Diagnostics;
using Praetor.Agent.RemoteExecution;
using Praetor.Foundation.Processes;
using Praetor.Foundation.Storage;
using Praetor.Model.RemoteExecution;

namespace Praetor.Probes;

/// <summary>Runs the commands of <c>consul exec</c> as child processes.</summary>
public sealed class CommandRunner : ICommandRunner
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    /// <inheritdoc/>
    public async Task<int> RunAsync(
        RemoteExecJob job,
        Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> output,
        CancellationToken cancellationToken
    )
    {
        if (job.Script is not { Length: > 0 } script)
        {
            return await RunAsync(
                job.Args is { Count: > 0 } args
                    ? ShellCommand.StartInfo(args, usesShell: false)
                    : ShellCommand.StartInfo([job.Command], usesShell: true),
                output,
                cancellationToken
            );
        }

        // Windows knows a script by its extension.
        var extension = OperatingSystem.IsWindows() ? ".cmd" : "";
        var file = Path.Combine(Path.GetTempPath(), $"rexec-{Guid.NewGuid():N}{extension}");
        try
        {
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
            await using (var stream = new FileStream(file, options.WithMode(OwnerOnly)))
            {
                await stream.WriteAsync(script, cancellationToken);
            }

            // Use the shell, which can also run a script without a shebang line.
            return await RunAsync(ShellCommand.StartInfo([$"\"{file}\""], usesShell: true), output, cancellationToken);
        }
        finally
        {
            File.Delete(file);
        }
    }

    private static async Task<int> RunAsync(
        ProcessStartInfo info,
        Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> output,
        CancellationToken cancellationToken
    )
    {
        info.RedirectStandardInput = true;
        info.RedirectStandardOutput = true;
        info.RedirectStandardError = true;
        using var process = new Process { StartInfo = info };
        try
        {
            process.Start();
        }
        catch (Exception failure) when (failure is Win32Exception or InvalidOperationException)
        {
            // The program cannot be run, or its name is empty.
            throw new IOException($"{info.FileName}: {failure.Message}", failure);
        }

        try
        {
            process.StandardInput.Close();
            await Task.WhenAll(
                CopyAsync(process.StandardOutput.BaseStream, output, cancellationToken),
                CopyAsync(process.StandardError.BaseStream, output, cancellationToken),
                process.WaitForExitAsync(cancellationToken)
            );
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }

        return process.ExitCode;
    }

    private static async Task CopyAsync(
        Stream from,
        Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> output,
        CancellationToken cancellationToken
    )
    {
        var buffer = new byte[4096];
        while (await from.ReadAsync(buffer, cancellationToken) is var length and > 0)
        {
            await output(buffer.AsMemory(0, length), cancellationToken);
        }
    }
}
