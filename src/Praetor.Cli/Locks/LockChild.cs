using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using Praetor.Foundation.Processes;

namespace Praetor.Cli.Locks;

/// <summary>The process that runs while the lock is held.</summary>
internal sealed class LockChild : IDisposable
{
    // How long it may take to end by itself before it is killed.
    private static readonly TimeSpan EndTimeMax = TimeSpan.FromSeconds(5);

    private readonly Process _process;

    private LockChild(Process process) => _process = process;

    /// <summary>Starts it. It shares the output of this process.</summary>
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

    /// <summary>Completes when it has ended. Gives why that is a failure, in Go's words, or null.</summary>
    public async Task<string?> ExitedAsync()
    {
        await _process.WaitForExitAsync(CancellationToken.None);
        return _process.ExitCode == 0
            ? null
            : string.Create(CultureInfo.InvariantCulture, $"exit status {_process.ExitCode}");
    }

    /// <summary>Asks it to end, and kills it if it does not.</summary>
    /// <param name="end">Does so for a process and its descendants.</param>
    public Task EndAsync(Func<Process, TimeSpan, Task> end) =>
        _process.HasExited ? Task.CompletedTask : end(_process, EndTimeMax);

    public void Dispose() => _process.Dispose();
}
