using Microsoft.Extensions.Logging;
using Praetor.Processes.Children;
using Praetor.Renderer.Running;
using Praetor.Renderer.Settings;

namespace Praetor.Renderer.Commands;

/// <summary>
/// The program of exec mode. Only the render loop calls it. If a shell runs the program, signals go to the shell's
/// descendants too.
/// </summary>
internal sealed class SupervisedChild(CommandSettings command, CommandStarter starter, TimeProvider time, ILogger log)
{
    private static readonly string[] NotificationSignals = ["SIGHUP", "SIGUSR1", "SIGUSR2"];
    private static readonly string[] ExitSignals = ["SIGTERM", "SIGQUIT", "SIGALRM"];

    private ChildProcess? _process;

    /// <summary>
    /// Completes when the current process exits, with false if it timed out. Null if no process has been started.
    /// </summary>
    public Task<bool>? Ended { get; private set; }

    private SettingValues Settings => command.Block;

    /// <summary>Starts the program if it is not started yet; otherwise tells it that a file has changed.</summary>
    /// <exception cref="RendererException">It cannot be started.</exception>
    public async Task StartOrReloadAsync(CancellationToken cancellationToken)
    {
        if (_process is not null)
        {
            await Task.Delay(Settings.Duration("exec.splay") * Random.Shared.NextDouble(), time, cancellationToken);
            if (Settings.Has("exec.reload_signal"))
            {
                Signal(Settings.Get<int>("exec.reload_signal"));
                return;
            }

            await StopAsync();
        }

        cancellationToken.ThrowIfCancellationRequested();
        log.LogChildStarts(command);
        _process = starter.Start(command.UsesShell && !OperatingSystem.IsWindows() ? WithTraps() : command);
        Ended = starter.EndsInTimeAsync(_process, command.Timeout);
    }

    /// <summary>
    /// Prefixes the command line with traps for the forwarded signals. These signals would otherwise kill the waiting
    /// shell, and this process would then exit before the program. A shell runs a trap only after its program has
    /// exited. Each trap has a command, because the program would inherit an empty trap.
    /// </summary>
    private CommandSettings WithTraps()
    {
        var signals = NotificationSignals
            .Select(SignalNames.ParseNumber)
            .Append(Settings.Get<int>("exec.reload_signal"))
            .Except([0, Settings.Get<int>("exec.kill_signal")]);
        var exits = string.Join(' ', ExitSignals.Select(SignalNames.ParseNumber));
        return command with { Words = [$"trap exit {exits}; trap : {string.Join(' ', signals)}; {command.Words[0]}"] };
    }

    /// <summary>Sends a signal by its number; false if the program does not run.</summary>
    public bool Signal(int signal)
    {
        if (_process is not { HasExited: false })
        {
            return false;
        }

        _process.Signal(signal, command.UsesShell);
        return true;
    }

    /// <summary>The exit code of the program; null while it runs, and before it is started.</summary>
    /// <exception cref="RendererException">It was killed at its timeout.</exception>
    public async Task<int?> ExitCodeAsync() =>
        Ended is not { IsCompleted: true } ? null
        : await Ended ? _process?.ExitCode
        : throw new RendererException($"child: {CommandStarter.OverdueText(command)}");

    /// <summary>Sends the kill signal, and kills the program if it does not exit in time.</summary>
    /// <exception cref="RendererException">The program keeps running.</exception>
    public async Task StopAsync()
    {
        if (_process is { HasExited: false })
        {
            var signal = Settings.Get<int>("exec.kill_signal");
            var timeout =
                signal == 0 || OperatingSystem.IsWindows() ? TimeSpan.Zero : Settings.Duration("exec.kill_timeout");
            await _process.StopAsync(
                signal,
                command.UsesShell,
                timeout,
                () => throw new RendererException($"child: {command} belongs to another user, and cannot be terminated")
            );
        }

        await (Ended ?? Task.CompletedTask);
        _process?.Dispose();
        (_process, Ended) = (null, null);
    }
}
