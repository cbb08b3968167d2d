using System.ComponentModel;
using System.Diagnostics;

namespace Praetor.Processes.Children;

/// <summary>
/// The only way in which Praetor starts another program. It owns the child's pipes, which stay open until it is
/// disposed. Disposing it does not terminate the child. See docs/decisions/0021-one-way-to-start-a-program.md.
/// </summary>
public sealed class ChildProcess : IDisposable
{
    /// <summary>The number of SIGTERM.</summary>
    public const int Terminate = 15;

    private const int InvalidArgument = 22;
    private const int LastSignal = 64;

    private readonly Process _process;
    private readonly bool _hasOwnGroup;
    private readonly Orphans? _orphans;

    private ChildProcess(Process process, ChildCommand command, Orphans? orphans)
    {
        _orphans = orphans;
        _orphans?.Watch(process);
        _process = process;
        _hasOwnGroup = command.HasOwnGroup;
        Input = command.SharesInput ? Stream.Null : process.StandardInput.BaseStream;
        Output = command.Output == ChildOutput.Shared ? Stream.Null : process.StandardOutput.BaseStream;
        Error = command.Output == ChildOutput.Shared ? Stream.Null : process.StandardError.BaseStream;
    }

    /// <summary>The child's standard output. It is empty if the output is shared.</summary>
    public Stream Output { get; }

    /// <summary>The child's standard error. Read it also if the outputs are merged.</summary>
    public Stream Error { get; }

    public bool HasExited => _process.HasExited;

    /// <summary>The code with which the child has exited, or 128 plus the signal that has terminated it.</summary>
    public int ExitCode => _process.ExitCode;

    /// <summary>Whether a signal has terminated the child. A shell reports the signal of its command in the same way.</summary>
    public bool IsTerminatedBySignal => ExitCode is > 128 and <= 128 + LastSignal;

    /// <summary>Whether a descendant of the exited child still runs. See <see cref="ChildCommand.AdoptsOrphans"/>.</summary>
    public bool HasOrphans => _orphans?.ListRoots().Count > 0;

    /// <summary>Go's text for the exit code, or null if the child has exited with 0.</summary>
    public string? Failure => ExitCode == 0 ? null : $"exit status {ExitCode}";

    private Stream Input { get; }

    /// <exception cref="ChildStartException">The program is missing, or cannot be executed.</exception>
    public static ChildProcess Start(ChildCommand command)
    {
        // .NET would silently cut the word.
        if (command.Words.Any(static word => word.Contains('\0', StringComparison.Ordinal)))
        {
            throw new ChildStartException(command.Words[0], InvalidArgument);
        }

        var program = ProgramPath.Find(command.Words[0]);
        try
        {
            var orphans = command.AdoptsOrphans ? Orphans.TryAdopt() : null;
            var launched = Launcher.TryStart(CreateStartInfo(command), program, command);
            return new ChildProcess(launched ?? StartDirectly(program, command), command, orphans);
        }
        catch (Win32Exception failure)
        {
            throw new ChildStartException(program, failure.NativeErrorCode);
        }
    }

    private static Process StartDirectly(string program, ChildCommand command)
    {
        var start = CreateStartInfo(command);
        start.FileName = Path.IsPathRooted(program) ? program : Path.Combine(Environment.CurrentDirectory, program);
        start.Arguments = command.VerbatimArguments;
        foreach (var argument in command.Words.Skip(1))
        {
            start.ArgumentList.Add(argument);
        }

        return Process.Start(start)!; // Null only with UseShellExecute.
    }

    private static ProcessStartInfo CreateStartInfo(ChildCommand command)
    {
        var start = new ProcessStartInfo
        {
            RedirectStandardInput = !command.SharesInput,
            RedirectStandardOutput = command.Output != ChildOutput.Shared,
            RedirectStandardError = command.Output != ChildOutput.Shared,
            UserName = command.User,
            WorkingDirectory = command.User is null ? null : "/",
        };
        command.EditEnvironment?.Invoke(start.Environment);
        return start;
    }

    /// <summary>
    /// Sends the child its whole input, and waits for it to exit. The caller must read the outputs meanwhile, because
    /// a child may write before it reads. Cancellation leaves the child running.
    /// </summary>
    public async Task RunAsync(ReadOnlyMemory<byte> input, CancellationToken cancellationToken)
    {
        try
        {
            await Input.WriteAsync(input, cancellationToken);
        }
        catch (IOException)
        {
            // The child does not read its input. Its exit code says whether that is a failure.
        }

        await Input.DisposeAsync();
        await _process.WaitForExitAsync(cancellationToken);
    }

    /// <summary>
    /// Waits for <see cref="RunAsync"/> and for the readers of the outputs. As soon as one of these tasks fails or is
    /// cancelled, it kills the child, which would otherwise be left behind.
    /// </summary>
    public async Task CompleteAsync(params Task[] tasks)
    {
        await foreach (var task in Task.WhenEach(tasks))
        {
            if (!task.IsCompletedSuccessfully)
            {
                // Nothing more can be done about a child of another user, and the caller reports the failure.
                _ = TryKill();
                break;
            }
        }

        await Task.WhenAll(tasks);
    }

    /// <summary>Blocks until the child has exited.</summary>
    public void WaitForExit() => _process.WaitForExit();

    /// <summary>Sends a signal by its number, unless the child has exited. Does nothing on Windows.</summary>
    /// <param name="withDescendants">Set it for a shell, which does not forward signals to its commands.</param>
    public void Signal(int signal, bool withDescendants)
    {
        if (!HasExited)
        {
            ProcessTree.Signal(_process.Id, signal, withDescendants);
        }
    }

    /// <summary>Sends SIGTERM to the child and its descendants, and does not wait. Does nothing on Windows.</summary>
    public void RequestExit()
    {
        if (!HasExited)
        {
            ProcessTree.SignalSuspended([_process.Id], Terminate);
        }
    }

    /// <summary>Sends a signal, and waits for the child to exit. Kills it and its descendants after the timeout.</summary>
    /// <param name="withDescendants">Whether the descendants also get the signal and are waited for.</param>
    /// <param name="denied">
    /// Called if a process belongs to another user, as it does under sudo. Unless the action throws, this method then
    /// waits until that process exits by itself.
    /// </param>
    public async Task StopAsync(int signal, bool withDescendants, TimeSpan timeout, Action denied)
    {
        if (withDescendants && _orphans is not null)
        {
            await ProcessTree.StopAsync(_orphans, signal, timeout, denied);
            await _process.WaitForExitAsync(CancellationToken.None);
            return;
        }

        var survivors = HasExited ? [] : await ProcessTree.StopAsync(_process, signal, withDescendants, timeout);
        if ((!HasExited && !TryKill()) || survivors.Count > 0)
        {
            denied();
        }

        await ProcessTree.WaitAsync(survivors);
        await _process.WaitForExitAsync(CancellationToken.None);
    }

    /// <summary>Kills the child and its descendants, and with its own group also its orphans. Does not wait.</summary>
    /// <returns>False if the child or a descendant belongs to another user, as it does under sudo.</returns>
    public bool TryKill()
    {
        try
        {
            _process.Kill(entireProcessTree: true);
            return true;
        }
        catch (Exception failure) when (failure is AggregateException or Win32Exception)
        {
            return false;
        }
        finally
        {
            if (_hasOwnGroup)
            {
                ProcessTree.KillGroup(_process);
                ProcessTree.KillWriters(Output);
            }
        }
    }

    public void Dispose()
    {
        // Disposing the process would leave the pipes to the garbage collector.
        Input.Dispose();
        Output.Dispose();
        Error.Dispose();
        _orphans?.Dispose();
        _process.Dispose();
    }
}
