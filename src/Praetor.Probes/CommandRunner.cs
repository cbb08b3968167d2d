using Praetor.Agent.RemoteExecution;
using Praetor.Files;
using Praetor.Foundation.Storage;
using Praetor.Model.RemoteExecution;
using Praetor.Processes.Children;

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
                    ? ChildCommand.Create(args, usesShell: false)
                    : ChildCommand.Create([job.Command], usesShell: true),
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
            await using (var stream = HostFile.Open(file, options.WithMode(OwnerOnly)))
            {
                await stream.WriteAsync(script, cancellationToken);
            }

            // Use the shell, which can also run a script without a shebang line.
            return await RunAsync(ChildCommand.Create([$"\"{file}\""], usesShell: true), output, cancellationToken);
        }
        finally
        {
            File.Delete(file);
        }
    }

    private static async Task<int> RunAsync(
        ChildCommand command,
        Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> output,
        CancellationToken cancellationToken
    )
    {
        using var child = ChildProcess.Start(command with { Output = ChildOutput.Merged });
        await child.CompleteAsync(
            CopyAsync(child.Output, output, cancellationToken),
            CopyAsync(child.Error, output, cancellationToken),
            child.RunAsync(input: default, cancellationToken)
        );
        return child.ExitCode;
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
