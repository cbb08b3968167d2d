using System.IO.Pipes;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Extensions.Hosting.Systemd;
using Microsoft.Extensions.Logging;
using Praetor.Files;
using Praetor.Processes.Children;

namespace Praetor.Commands;

/// <summary>
/// Replaces the process of a proxy inside its systemd unit, without closing a port.
/// 1. On SIGUSR2, the old process runs its own command line again, which starts the executable that is installed now.
/// 2. The new process shares the ports. When it is ready, it writes its process ID to a pipe.
/// 3. The old process tells systemd about the new main process, and drains.
/// If the new process exits instead, the pipe closes, and the old process keeps serving.
/// </summary>
/// <remarks>
/// The new process inherits the sandbox and the credentials of the old process. The two processes can have different
/// versions, so the environment variable and the content of the pipe must not change.
/// </remarks>
/// <param name="draining">Makes this process drain and exit. SIGTERM also cancels it.</param>
/// <param name="late">The token of <see cref="LimitStart"/>.</param>
internal sealed partial class ProxyHandover(
    CancellationTokenSource draining,
    TimeProvider time,
    ILogger<ProxyHandover> logger,
    CancellationToken late
)
{
    private const string PipeVariable = "PRAETOR_HANDOVER_PIPE";
    private const PosixSignal SigUsr2 = (PosixSignal)12;

    // A proxy is usually ready within a second. `services upgrade-proxies` waits longer than this.
    private static readonly TimeSpan StartTimeMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly SystemdNotifier _systemd = new();
    private volatile TaskCompletionSource _requested = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>
    /// Starts the time in which a new process must become ready, including its first requests to the agent. A process
    /// that replaces no other process has no limit.
    /// </summary>
    public static CancellationTokenSource LimitStart(TimeProvider time) =>
        Environment.GetEnvironmentVariable(PipeVariable) is null ? new() : new(StartTimeMax, time);

    /// <param name="findFault">Returns why this process is not ready for traffic, or null if it is ready.</param>
    public async Task RunAsync(Func<string?> findFault, CancellationToken stopping)
    {
        if (!OperatingSystem.IsLinux() || !_systemd.IsEnabled)
        {
            return;
        }

        using var signal = PosixSignalRegistration.Create(
            SigUsr2,
            received =>
            {
                received.Cancel = true;
                _requested.TrySetResult();
            }
        );
        if (await TryTakeOverAsync(findFault, stopping))
        {
            do
            {
                await _requested.Task.WaitAsync(stopping);
                _requested = new(TaskCreationOptions.RunContinuationsAsynchronously);
            } while (!draining.IsCancellationRequested && !await TryHandOverAsync(stopping));
        }

        draining.Cancel();

        // Keep the signal handler registered, because another SIGUSR2 would otherwise kill the draining process.
        await Task.Delay(Timeout.InfiniteTimeSpan, time, stopping);
    }

    /// <summary>
    /// Waits until this process is ready, and notifies the old process (step 2). Returns true immediately if systemd
    /// has started this process.
    /// </summary>
    private async Task<bool> TryTakeOverAsync(Func<string?> findFault, CancellationToken stopping)
    {
        if (Environment.GetEnvironmentVariable(PipeVariable) is not { } handle)
        {
            return true;
        }

        await using var pipe = new AnonymousPipeClientStream(PipeDirection.Out, handle);
        while (findFault() is { } fault)
        {
            if (late.IsCancellationRequested)
            {
                LogFailed(logger, fault);
                return false;
            }

            await Task.Delay(PollInterval, time, stopping);
        }

        await pipe.WriteAsync(Encoding.ASCII.GetBytes($"{Environment.ProcessId}\n"), stopping);
        return true;
    }

    private async Task<bool> TryHandOverAsync(CancellationToken stopping)
    {
        try
        {
            if (await StartSuccessorAsync(stopping) is { } successor)
            {
                _systemd.Notify(new ServiceState($"MAINPID={successor}"));
                LogHandedOver(logger, successor);
                return true;
            }

            LogFailed(logger, "the new process did not become ready");
        }
        catch (Exception failure) when (failure is IOException or SocketException)
        {
            // A failed upgrade must not stop the traffic.
            LogFailed(logger, failure.Message);
        }

        return false;
    }

    /// <summary>Returns the ID of the new process when that process is ready, or null if it has given up.</summary>
    private static async Task<string?> StartSuccessorAsync(CancellationToken stopping)
    {
        // Unlike Environment.ProcessPath, this has the path from the unit, which can be a link to a new version.
        var command = HostFile.ReadSystemText("/proc/self/cmdline").Split('\0')[..^1];
        await using var pipe = new AnonymousPipeServerStream(PipeDirection.In, HandleInheritability.Inheritable);
        using (pipe.ClientSafePipeHandle)
        {
            // The shell exits at once, so systemd adopts the new process. systemd can supervise only its own children.
            using var shell = ChildProcess.Start(
                new([ChildCommand.PosixShell, "-c", "\"$@\" &", "sh", .. command])
                {
                    EditEnvironment = it => it[PipeVariable] = pipe.GetClientHandleAsString(),
                }
            );
            await shell.RunAsync(input: default, stopping);
        }

        using var reader = ChildText.Open(pipe);
        return await reader.ReadLineAsync(stopping);
    }

    [LoggerMessage(LogLevel.Information, "A new process has taken over the proxy's ports: pid={ProcessId}")]
    private static partial void LogHandedOver(ILogger logger, string processId);

    [LoggerMessage(LogLevel.Error, "The handover has failed, and the old process keeps serving: {Reason}")]
    private static partial void LogFailed(ILogger logger, string reason);
}
