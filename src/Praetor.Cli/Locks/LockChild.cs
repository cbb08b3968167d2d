using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using Praetor.Foundation.Processes;

namespace Praetor.Cli.Locks;

/// <summary>The process that runs while the lock is held.</summary>
internal sealed class LockChild : IDisposable
{
    // How long the child may take to exit before it is killed.
    private static readonly TimeSpan EndTimeMax = TimeSpan.FromSeconds(5);

    private readonly Process _process;

    private LockChild(Process process) => _process = process;

    /// <summary>Starts the child, which inherits this process's output.</summary>
    /// <param name="command">The command and its arguments.</param>
    /// <param name="usesShell">Whether a shell runs them.</param>
    /// <param name="sharesInput">Whether it also shares the input; otherwise its input is empty.</param>
    /// <exception cref="Win32Exception">There is no such program.</exception>
    public static LockChild Start(IReadOnlyList<string> command, bool usesShell, bool sharesInput)
    {
        var info = ShellCommand.StartInfo(command, usesShell);
        info.RedirectStandardInput = !sharesInput;
        info.Environment["CONSUL_LOCK_HELD"] = "true";
        var process = new Process { StartInfo = info };
        process.Start();
        if (!sharesInput)
        {
            process.StandardInput.Close();
        }

        return new LockChild(process);
    }

    /// <summary>Waits for the child to exit. Returns Go's error text for a nonzero exit code, or null.</summary>
    public async Task<string?> ExitedAsync()
    {
        await _process.WaitForExitAsync(CancellationToken.None);
        return _process.ExitCode == 0
            ? null
            : string.Create(CultureInfo.InvariantCulture, $"exit status {_process.ExitCode}");
    }

    /// <summary>Asks the child to terminate, and kills it after a timeout.</summary>
    /// <param name="end">Terminates a process and its descendants.</param>
    public Task EndAsync(Func<Process, TimeSpan, Task> end) =>
        _process.HasExited ? Task.CompletedTask : end(_process, EndTimeMax);

    public void Dispose() => _process.Dispose();
}
